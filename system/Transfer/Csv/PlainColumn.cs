// A column without a type holds numbers if all of its cells are numbers, so one property never mixes numbers and texts. A file in which a
// number has two readings, such as 1,250, is refused. So is one in which different cells would become one number, as 3.1 and 3.10.

using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>Finds out whether a column without a type holds numbers, and reads them.</summary>
/// <param name="column">The column.</param>
/// <param name="separator">The separator of its file.</param>
/// <param name="spell">Takes a number with its cell, and returns the first cell that had this value.</param>
internal sealed partial class PlainColumn(CsvColumn column, char separator, Func<double, string, string> spell)
{
    /// <summary>The memory of an instance.</summary>
    public const int Bytes = 512;

    /// <summary>A longer cell is a text.</summary>
    private const int LengthMax = 64;

    /// <summary>The integers up to this one are exact as floating-point numbers.</summary>
    private const long ExactMax = 1L << 53;

    /// <summary>The first cell of each form.</summary>
    private readonly (string Cell, long Line)?[] _first = new (string, long)?[(int)Form.Text + 1];
    private long _numbers;
    private long _gaps;
    private long _texts;
    private int _decimalsMin = int.MaxValue;

    /// <summary>The cell with the most decimals among those that end with a zero.</summary>
    private (string Cell, int Decimals) _padded = (string.Empty, 0);
    private (string Cell, long Line, string Other)? _collision;
    private string? _textsIn;

    private enum Form
    {
        Integer,
        Negative,

        /// <summary>Digits after a plus, which may be a phone number.</summary>
        Plus,
        Exponent,
        Infinite,
        Point,
        Comma,

        /// <summary>Such as 1.250, where the point may separate thousands.</summary>
        PointOrGroup,
        CommaOrGroup,

        /// <summary>Has thousands separators.</summary>
        Grouped,

        /// <summary>A negative number as accountants write it: (3) or 3-.</summary>
        Accounting,

        /// <summary>Stands for a missing value among numbers.</summary>
        Gap,
        Text,
    }

    /// <summary>Whether the cells are numbers. Known after <see cref="Decide"/>.</summary>
    public bool HasNumbers { get; private set; }

    public string Key => column.Key;

    /// <summary>Whether a cell of this file is a text.</summary>
    public bool ShowsTexts => FirstText is not null;

    /// <summary>Whether the cells of this file alone would be numbers.</summary>
    public bool ShowsNumbers => _numbers > 0 && !ShowsTexts;

    /// <summary>The weight of an edge list has a kind although it has no type.</summary>
    private bool HasFractions =>
        column.Kind == CellKind.Number || Has(Form.Exponent) || Has(Form.Infinite) || (Points ?? Commas) is not null;

    /// <summary>Among plain integers, 1e3 may be a code.</summary>
    private bool HasRareExponents => Has(Form.Exponent) && Has(Form.Integer) && (Points ?? Commas) is null;

    private (string Cell, long Line)? Points => _first[(int)Form.Point] ?? _first[(int)Form.PointOrGroup];

    private (string Cell, long Line)? Commas => _first[(int)Form.Comma] ?? _first[(int)Form.CommaOrGroup];

    /// <summary>The cell that makes the column one of texts.</summary>
    private (string Cell, long Line)? FirstText =>
        _first[(int)Form.Text] ?? (HasFractions || Has(Form.Negative) ? null : _first[(int)Form.Plus]);

    /// <summary>Returns null for a column whose kind is known. Ids are texts, whatever they look like.</summary>
    public static PlainColumn? Of(CsvColumn column, char separator, Func<double, string, string> spell) =>
        column is { Role: CsvRole.Property, IsTyped: false } && column.Key.ToUpperInvariant() is not ("ID" or "~ID")
            ? new PlainColumn(column, separator, spell)
            : null;

    /// <summary>Checks all columns of a file together, because one may show the decimal separator of the others.</summary>
    /// <exception cref="ImportException">A number has two readings.</exception>
    public static void Check(string file, PlainColumn[] columns)
    {
        PlainColumn[] numeric = Array.FindAll(columns, static one => one.HasNumbers);
        bool hasPoints = Array.Exists(numeric, static one => one.Has(Form.Point));
        bool hasCommas = Array.Exists(numeric, static one => one.Has(Form.Comma));
        foreach (PlainColumn one in numeric)
        {
            one.Check(file, hasPoints && !hasCommas, hasCommas && !hasPoints);
        }
    }

    /// <summary>Decides the kind by what all files with the same label have shown.</summary>
    /// <param name="hasNumbers">Whether one of them has numbers in this column.</param>
    /// <param name="textsIn">The first of them that has texts in it.</param>
    /// <param name="otherTextsIn">The first file with any label that has texts in it.</param>
    public void Decide(bool hasNumbers, string? textsIn, string? otherTextsIn) =>
        (HasNumbers, _textsIn) = (hasNumbers && textsIn is null, textsIn ?? otherTextsIn);

    public void Survey(string cell, long line)
    {
        if (cell.AsSpan().IsWhiteSpace())
        {
            return;
        }

        string text = cell.Length > LengthMax ? cell : Normalized(cell);
        Form form = cell.Length > LengthMax ? Form.Text : FormOf(text);
        _first[(int)form] ??= (cell[..Math.Min(cell.Length, LengthMax)], line);
        _texts += form == Form.Text ? 1 : 0;
        _gaps += form == Form.Gap ? 1 : 0;
        _numbers += form is Form.Gap or Form.Text or Form.Plus or Form.Infinite or Form.Accounting ? 0 : 1;
        if (form is Form.Integer or Form.Point or Form.PointOrGroup && column.Kind != CellKind.Number
            && !text.AsSpan().ContainsAny('e', 'E'))
        {
            SurveyDecimals(text, line);
        }
    }

    /// <summary>Whether the column has numbers, and one text, which is in this line.</summary>
    public bool HasTextOnlyIn(long line) => _numbers > 0 && _texts == 1 && _first[(int)Form.Text]?.Line == line;

    /// <summary>Reads a cell of a column that has numbers; null if it stands for no value.</summary>
    /// <exception cref="FormatException">The number is too large.</exception>
    public PropertyValue? Read(string cell)
    {
        string text = Normalized(cell);
        return text.Length == 0 || IsGap(text) ? null
            : IsInteger(text, out long integer) && (!HasFractions || integer is > ExactMax or < -ExactMax) ? PropertyValue.From(integer)
            : CellValue.Read(column.Key, CellKind.Number, text.Replace(',', '.'));
    }

    /// <summary>Reports the cells that are not imported as they look.</summary>
    public void Report(Action<string, long> ignore)
    {
        if (HasNumbers)
        {
            ignore($"marks for missing numbers in column '{column.Key}', such as '{_first[(int)Form.Gap]?.Cell}'", _gaps);
            ignore($"trailing zeros in column '{column.Key}', as in '{_padded.Cell}'", _padded.Decimals > _decimalsMin ? 1 : 0);
            ignore($"exponents in column '{column.Key}', as in '{_first[(int)Form.Exponent]?.Cell}'", HasRareExponents ? 1 : 0);
            ignore($"differences between the numbers of column '{column.Key}' and its texts in {_textsIn}", _textsIn is null ? 0 : 1);
        }
        else if (FirstText is { } text)
        {
            ignore($"number formats in column '{column.Key}', which holds texts because line {text.Line} has '{text.Cell}'", _numbers);
        }
        else
        {
            ignore($"number formats in column '{column.Key}', which holds texts as in {_textsIn}", _numbers);
        }
    }

    /// <summary>Replaces the minus sign and the full-width characters of East Asian keyboards.</summary>
    private static string Normalized(string cell) => Ascii.IsValid(cell) ? cell.Trim() : string.Concat(
        cell.Trim().Select(static one => one switch { '\u2212' => '-', >= '\uFF01' and <= '\uFF5E' => (char)(one - 0xFEE0), _ => one }));

    private static bool IsGap(string text) =>
        text is "NA" or "N/A" or "n/a" or "NULL" or "null" or "None" or "NaN" or "nan" or "\\N" or "-"
            or "#N/A" or "#DIV/0!" or "#VALUE!" or "#NUM!" or "#REF!";

    private static bool IsInteger(string text, out long value) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value);

    private static Form FormOf(string text)
    {
        if (!Number().IsMatch(text))
        {
            return IsGap(text) ? Form.Gap
                : text.ToUpperInvariant() is "INF" or "-INF" or "INFINITY" or "-INFINITY" ? Form.Infinite
                : Grouped().IsMatch(text) ? Form.Grouped
                : Accounting().IsMatch(text) ? Form.Accounting
                : Form.Text;
        }

        // An integer beyond 64 bits would lose digits.
        return text.Contains('.', StringComparison.Ordinal) ? (Grouped().IsMatch(text) ? Form.PointOrGroup : Form.Point)
            : text.Contains(',', StringComparison.Ordinal) ? (Grouped().IsMatch(text) ? Form.CommaOrGroup : Form.Comma)
            : text.AsSpan().ContainsAny('e', 'E') ? Form.Exponent
            : !IsInteger(text, out _) ? Form.Text
            : text[0] switch { '+' => Form.Plus, '-' => Form.Negative, _ => Form.Integer };
    }

    private void SurveyDecimals(string text, long line)
    {
        ReadOnlySpan<char> decimals = text.IndexOf('.') is >= 0 and int point ? text.AsSpan(point + 1) : [];
        _decimalsMin = Math.Min(_decimalsMin, decimals.Length);
        _padded = decimals is [.., '0'] && decimals.Length > _padded.Decimals ? (text, decimals.Length) : _padded;
        if (!decimals.IsEmpty && spell(double.Parse(text, CultureInfo.InvariantCulture), text) is var other
            && !text.AsSpan().TrimStart("+-0").SequenceEqual(other.AsSpan().TrimStart("+-0")))
        {
            _collision ??= (text, line, other);
        }
    }

    private bool Has(Form form) => _first[(int)form] is not null;

    private void Check(string file, bool othersHavePoints, bool othersHaveCommas)
    {
        void Refuse((string Cell, long Line)? first, string problem)
        {
            if (first is var (cell, line))
            {
                throw new ImportException(
                    file, line, $"'{cell}' in column '{column.Key}' {problem}; if the column holds texts, name it {column.Key}:string");
            }
        }

        Refuse(_first[(int)Form.Grouped], "has thousands separators: remove them");
        Refuse(_first[(int)Form.Accounting], "looks like a negative number: write it with a leading minus");
        Refuse(separator == ',' ? Commas : null, "has a comma: write numbers with a decimal point, and without thousands separators");
        Refuse(Points is null ? null : Commas, $"has a comma, and '{Points?.Cell}' a point: write numbers without thousands separators");
        Refuse(
            Has(Form.Comma) || othersHaveCommas ? null : Commas,
            "may have a decimal comma or a thousands separator: add a fourth decimal place, or remove the separators");
        Refuse(
            Has(Form.Point) || othersHavePoints || (separator != ';' && !othersHaveCommas) ? null : Points,
            $"may have a decimal point or a thousands separator: name the column {column.Key}:double, or remove the separators");
        Refuse(
            _collision is var (equal, at, _) ? (equal, at) : null,
            $"would become the same number as '{_collision?.Other}': if they are equal, name the column {column.Key}:double");
    }

    /// <summary>Matches neither leading zeros nor codes such as 2310009E13.</summary>
    [GeneratedRegex(
        @"^[-+]?((0|[1-9][0-9]*)([eE][-+][0-9]{1,3})?|[1-9][eE][0-9]{1,3}|((0|[1-9][0-9]*)[.,]|\.)[0-9]+([eE][-+]?[0-9]{1,3})?)\z",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Number();

    [GeneratedRegex(@"^(\([0-9][0-9.,]*\)|[0-9][0-9.,]*-)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex Accounting();

    /// <summary>Matches groups of three digits, and the Indian groups of two, but no IPv4 address.</summary>
    [GeneratedRegex(
        @"^(?!([0-9]{3}\.){3}[0-9]{3}\z)-?([1-9][0-9]{0,2}(?<mark>[.,'\u2019 \u00A0\u202F])[0-9]{3}(\k<mark>[0-9]{3})*"
            + @"|[1-9][0-9]?(?<mark>,)([0-9]{2},)+[0-9]{3})((?!\k<mark>)[.,][0-9]+)?\z",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Grouped();
}
