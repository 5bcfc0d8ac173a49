using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>The filter through which text reaches terminals, reports, result files and generated tests.</summary>
internal static partial class SafeText
{
    /// <summary>Hides secrets, and keeps control characters and the commands of CI services from having an effect.</summary>
    public static string Of(string text) => WithoutCommands(Printable(Secrets.Hide(Colors().Replace(text, string.Empty))));

    /// <summary>Inserts a space into what GitHub Actions, Azure Pipelines or TeamCity would execute.</summary>
    public static string WithoutCommands(string text) => CommandStart().Replace(text, "$0 ");

    /// <summary>Replaces what neither XML nor a terminal can take. Enumerating runes also replaces unpaired surrogates.</summary>
    public static string Printable(string text) => !text.AsSpan().ContainsAnyExceptInRange(' ', '~') ? text
        : string.Concat(text.ReplaceLineEndings("\n").EnumerateRunes().Select(static one => IsPrintable(one) ? one : Rune.ReplacementChar));

    private static bool IsPrintable(Rune letter) => letter.Value switch
    {
        '\n' or '\t' => true,

        // These reverse the direction of text.
        (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069) => false,
        0xFFFE or 0xFFFF => false,
        _ => !Rune.IsControl(letter),
    };

    // Loggers put colors between a name and its value.
    [GeneratedRegex(@"\e\[[0-9;]*m")]
    private static partial Regex Colors();

    [GeneratedRegex(@"(?<!\S):(?=:[A-Za-z][\w-]{2,30}(?:::| ))|##(?=[A-Za-z]{0,16}\[)")]
    private static partial Regex CommandStart();
}
