package io.macula.gossip.json;

import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Date;

import org.jspecify.annotations.Nullable;

/**
 * The application's {@code date-format}, which also reads ISO dates.
 */
@SuppressWarnings("serial")
public final class IsoReadingFormat extends SimpleDateFormat {

	public IsoReadingFormat(SimpleDateFormat own) {
		super(own.toPattern(), own.getDateFormatSymbols());
		SimpleDateFormat copy = (SimpleDateFormat) own.clone();
		setCalendar(copy.getCalendar());
		setNumberFormat(copy.getNumberFormat());
		set2DigitYearStart(copy.get2DigitYearStart());
	}

	/**
	 * A pattern also matches the start of a longer text, and would drop the rest.
	 */
	@Override
	public @Nullable Date parse(String text, ParsePosition position) {
		int start = position.getIndex();
		Date own = super.parse(text, position);
		if (own != null && position.getIndex() == text.length()) {
			return own;
		}
		try {
			Date iso = Date.from(OffsetDateTime.parse(text.substring(start)).toInstant());
			position.setIndex(text.length());
			position.setErrorIndex(-1);
			return iso;
		}
		catch (DateTimeParseException ex) {
			return own;
		}
	}

}
