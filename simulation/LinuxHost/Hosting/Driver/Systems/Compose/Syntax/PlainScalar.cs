using System.Globalization;
using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Driver.Systems.Compose.Syntax;

/// <summary>Compose reads a value without quotes as a Boolean, a number or a time, and passes it to a program as Go prints it.</summary>
internal static partial class PlainScalar
{
    private const int PlainExponentMin = -4, PlainExponentMax = 5, FractionDigitsMax = 16;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private static readonly string[] TimeForms =
        ["yyyy-M-d", "yyyy-M-d H:m:s.FFFFFFF", "yyyy-M-dTH:m:s.FFFFFFF'Z'", "yyyy-M-dTH:m:s.FFFFFFFzzz"];

    public static string Normalize(string text)
    {
        string number = text.Replace("_", string.Empty, StringComparison.Ordinal);
        return text switch
        {
            "True" or "TRUE" or "False" or "FALSE" => text.ToLowerInvariant(),
            [(>= '0' and <= '9') or '+' or '-' or '.', ..] => AsTime(text) ?? AsInteger(number) ?? AsReal(number) ?? text,
            _ => text,
        };
    }

    private static string? AsTime(string text)
    {
        if (!DateTimeOffset.TryParseExact(text, TimeForms, Invariant, DateTimeStyles.AssumeUniversal, out DateTimeOffset time))
        {
            return null;
        }

        string offset = time.ToString("zzz", Invariant).Replace(":", string.Empty, StringComparison.Ordinal);
        return string.Create(Invariant, $"{time:yyyy-MM-dd HH:mm:ss.FFFFFFF} {offset} {(time.Offset == TimeSpan.Zero ? "UTC" : offset)}");
    }

    private static string? AsInteger(string text)
    {
        if (Integer().Match(text) is not { Success: true } match)
        {
            return null;
        }

        int radix = match.Groups["prefix"].Value switch { "" => 10, "0x" or "0X" => 16, "0b" or "0B" => 2, _ => 8 };
        try
        {
            return $"{match.Groups["minus"].Value}{Convert.ToUInt64(match.Groups["digits"].Value, radix)}";
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return null;
        }
    }

    private static string? AsReal(string text)
    {
        if (!double.TryParse(text, NumberStyles.Float, Invariant, out double value) || !double.IsFinite(value))
        {
            return null;
        }

        string[] shortest = Enumerable.Range(0, FractionDigitsMax + 1).Select(digits => value.ToString($"e{digits}", Invariant))
            .First(form => double.Parse(form, Invariant) == value).Split('e');
        int exponent = int.Parse(shortest[1], Invariant);
        return exponent is >= PlainExponentMin and <= PlainExponentMax ? value.ToString(Invariant)
            : string.Create(Invariant, $"{shortest[0]}e{exponent:+00;-00}");
    }

    [GeneratedRegex(@"^(?:\+|(?<minus>-))?(?<prefix>0[xXoObB]?)?(?<digits>[0-9a-fA-F]+)\z")]
    private static partial Regex Integer();
}
