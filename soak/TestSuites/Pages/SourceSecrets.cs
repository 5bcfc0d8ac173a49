using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.TestSuites.Pages;

/// <summary>Hides secrets in the string literals of source code. All lines keep their numbers.</summary>
internal static partial class SourceSecrets
{
    private const int ContextLengthMax = 500;

    // Comments and characters are matched so that their quotes begin no literal.
    [GeneratedRegex(
        """//.*|/\*(?s:.*?)\*/|'(\\.|[^'])'|[;{}]|(?<literal>(?<fence>"{3,})(?s:.*?)\k<fence>|@\$?"([^"]|"")*"|"(\\.|[^"\\\n])*")""",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Token { get; }

    [GeneratedRegex("'.*?'")]
    private static partial Regex SqlValue { get; }

    // These name roles and policies, which are no credentials.
    [GeneratedRegex(@"\b(?:(?:Authorization\.)?Authorize|(?:Require|Add|Use)Authorization)\w*")]
    private static partial Regex AccessRule { get; }

    /// <summary>Hides literals that contain a secret or follow the mention of one. The latter excludes indexes and messages.</summary>
    public static string Hide(string code)
    {
        int statement = 0;
        return Token.Replace(code, token =>
        {
            if (!token.Groups["literal"].Success)
            {
                statement = token.Length == 1 ? token.Index + 1 : statement;
                return token.Value;
            }

            ReadOnlySpan<char> before = code.AsSpan(Math.Max(statement, token.Index - ContextLengthMax)..token.Index);
            bool isNoValue = before is [.., not ' ', '['] || before.EndsWith("Exception(", StringComparison.Ordinal);
            bool isSecret = Secrets.FindIn(token.Value).Any()
                || (!isNoValue && Secrets.AreMentionedIn(AccessRule.Replace($"{before}", " ")));
            return isSecret ? $"\"{Secrets.Mask}\"{new string('\n', token.ValueSpan.Count('\n'))}"
                : Secrets.AreMentionedIn(token.Value) ? SqlValue.Replace(token.Value, $"'{Secrets.Mask}'") : token.Value;
        });
    }
}
