using System.Net;
using System.Text.RegularExpressions;

namespace SimGraph.Rules.HttpFiles;

/// <summary>Finds the codes in a mail, and the parameters of its links.</summary>
internal static partial class MailValues
{
    [GeneratedRegex("""[?&](\w+)=([^&"'\s<]+)""")]
    private static partial Regex Parameter();

    // A long random word, or a few digits that are neither a color nor a year.
    [GeneratedRegex(@"(?<![\w+/=.-])[\w+/=-]{24,}|(?<=/)[\w=-]{24,}|(?<!#)\b\d{5,8}\b")]
    private static partial Regex Code();

    public static IEnumerable<(string Name, string Value)> Of(IReadOnlyList<(string Name, string Text)> mail)
    {
        string all = WebUtility.HtmlDecode(string.Join('\n', mail.Select(static part => part.Text)));
        return Parameter().Matches(all).Select(static link => (Name: link.Groups[1].Value, Uri.UnescapeDataString(link.Groups[2].Value)))
            .Concat(mail.Where(static part => !part.Text.Any(char.IsWhiteSpace)))
            .Concat(Code().Matches(Parameter().Replace(all, " ")).Take(1).Select(static code => (Name: "code", code.Value)))
            .DistinctBy(static one => one.Name);
    }
}
