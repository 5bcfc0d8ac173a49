using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Hides credentials in text that comes from programs. It recognizes them by their names and forms, in linear time.</summary>
internal static partial class Secrets
{
    /// <summary>What is shown in place of a secret.</summary>
    public const string Mask = "***";

    // Some tokens are no credentials, and their values explain failures.
    private const string Token =
        @"(?<!(?:fenc(?:e|ing)|cancellation|idempotency|continuation|concurrency|lock|lease|publickey)[ _-]?)tokens?";

    private const string Name = @"(?:(?:pass(?:word|wd|phrase|code)|secret|credential)[\w-]{0,16}|pwd(?!=/)|" + Token
        + @"|(?:api|access|private|account|subscription|functions|signing|master|encryption|hmac|license|security|(?:jwt|auth)[a-z]{0,8})"
        + @"[_:.-]{0,2}keys?|signature|session[_-]?id|requirepass|masterauth)";

    // Most other keys identify data. In text, they are hidden only if their value looks generated.
    private const string OtherKey = @"(?<!(?:idempotency|partition|routing|cache|primary|foreign|sort|row|lock|public)[_:.-]{0,2})key";
    private const string Generated = @"(?=[\w%+/-]{0,40}?(?:(?=[a-z]{0,40}\d)(?=\d{0,40}[a-z])[a-z\d]{8}|[a-z]{20}))";

    // Text passes through several outputs, and commands refer to variables. Neither loses the words that follow.
    private const string Hidden = @"\*{3,}(?![\w*])|'?\$\{\w+\?\}'?";

    private const string ShortName = @"(?<![a-z])(?:pass|auth|sig|jwt)";

    // The name may be in quotes, in brackets as in user[password], or a value itself as in {"name":"password","value":"x"}.
    private const string Quote = @"(?:\\?[""']|\\u0022)";
    private const string Assignment = "(?:" + Quote + @"(?:,\s{0,20}" + Quote + "value" + Quote + @")?\s{0,20}:\s{0,40}|(?:" + Quote
        + @"|\]|%5D)?[ \t]{0,8}(?:[:=]|%3D)[ \t]{0,8})";

    private const string Quoted = @"""(?:[^""\\]|\\.)*""?|\\""(?:(?!\\"").)*(?:\\"")?|'(?:[^']|'')*'?"
        + @"|\\u0022(?:(?!\\u0022).)*(?:\\u0022)?";

    private const string Word = @"(?:(?!&[\w.%-]{1,40}=|[""'](?:[\s,})\]]|$))[^\s;])+";
    private const string Value = "(?<secret>" + Hidden + "|" + Quoted + @"|\{[^}]*\}?|\[[^\]]*\]?|[^;\r\n""'=]{1,100}(?=;)|"
        + Word + ")";

    private const string Header = "(?:authorization|cookie)" + Assignment + "(?<secret>" + Hidden + "|" + Quoted
        + @"|(?:=""[^""\r\n]*""|[^\r\n""'])+)";

    private const string Key = "(?:(?<=[?&_:])" + OtherKey + "=|sessions?:)" + Generated + "(?<secret>" + Word + ")";
    private const string Setting = "(?:" + Name + Assignment + "|" + ShortName + @"(?:=|\\?""[ ]?:[ ]?))" + Value;
    private const string Flag = @"(?:(?<!\S)--?[\w-]{0,30}" + Name + @"|requirepass|masterauth)[ \t]{1,8}(?!--)(?<secret>" + Hidden + "|"
        + Quoted + "|" + Word + ")";

    // This is how .NET prints a KeyValuePair.
    private const string Pair = @"\[" + Name + @",[ ](?<secret>[^\],]+)\]";

    private const string Url = @"://[^\s/:@]{0,100}:(?<secret>[^\s/]{1,300}|(?<!\[\w{0,4}:)(?!\d+\b)[^\s@""]{1,300})@";
    private const string Sql = @"(?:password|identified\s{1,8}by)\s{1,8}E?(?<secret>'(?:[^'\\]|''|\\.)*'?|\$\w{0,20}\$.*)";
    private const string Redis = @"(?-i:\bAUTH)[ \t]{1,8}(?<secret>[^\r\n]+)";

    // Without its end tag, an element has been cut off. Or it is a name in code, such as List<Token> or Tests.<Token>b__0.
    private const string Xml = "<" + Name + ">(?<secret>(?>[^<]+))(?=</" + Name + @">)|(?<![\w.<+])<" + Name
        + @">(?<secret>(?>\s*)[^<\r\n]+)";

    private const string Bearer = @"\bbearer[ ](?<secret>[\w.~+/=-]{8,})|(?<![\w-])(?<secret>(?-i:eyJ)[\w-]{8,}\.[\w.-]*)";
    private const string Pem = @"BEGIN[ A-Z]{1,20}PRIVATE KEY-----(?<secret>[^-]+)";

    private static readonly Keywords Hints = new(
    [
        "pass", "pwd", "secret", "credential", "token", "key", "sig", "session", "auth", "cookie", "jwt", "://", "ident", "bearer", "eyJ",
    ]);

    // Each match of Mention has one of these, and searching for them is much faster.
    private static readonly Keywords MentionHints = new(
        ["pass", "pwd", "secret", "credential", "token", "key", "sig", "session", "auth", "cookie", "jwt", "bearer", "log", "crypt"]);

    /// <summary>Returns the text with <see cref="Mask"/> in place of each secret. Call it before the text is shortened.</summary>
    public static string Hide(string text) => Hints.OccurIn(text) ? Secret().Replace(text, Masked) : text;

    /// <summary>Returns what <see cref="Hide"/> replaces.</summary>
    public static IEnumerable<string> FindIn(string text) =>
        Secret().Matches(text).Select(static match => match.Groups["secret"].Value.Trim('"', '\''));

    /// <summary>Whether a name, path or statement suggests that the values which belong to it are secret.</summary>
    public static bool AreMentionedIn(ReadOnlySpan<char> text) => MentionHints.OccurIn(text) && Mention().IsMatch(text);

    /// <summary>Whether a variable or an option with this name has a secret as its value.</summary>
    public static bool IsNameOfSecret(string name) => SecretName().IsMatch(name);

    /// <summary>Whether <see cref="Hide"/> takes what follows this name for a secret. A mere "key" is not enough for that.</summary>
    public static bool Labels(string name) => Hide($"{name}=x") != $"{name}=x";

    private static string Masked(Match match)
    {
        Group secret = match.Groups["secret"];
        if (secret.ValueSpan.Trim('\'') is ['$', '{', .., '?', '}'])
        {
            return match.Value;
        }

        string quote = secret.ValueSpan switch
        {
            ['\\', '"', ..] => "\\\"",
            ['\\', 'u', '0', '0', '2', '2', ..] => @"\u0022",
            ['"' or '\'', ..] => secret.Value[..1],
            _ => string.Empty,
        };
        int start = secret.Index - match.Index;
        return $"{match.ValueSpan[..start]}{quote}{Mask}{quote}{match.ValueSpan[(start + secret.Length)..]}";
    }

    [GeneratedRegex(
        Header + "|" + Setting + "|" + Key + "|" + Flag + "|" + Url + "|" + Sql + "|" + Redis + "|" + Xml + "|" + Bearer + "|" + Pem
            + "|" + Pair,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Secret();

    [GeneratedRegex(
        Name + "|" + ShortName + "(?![a-z])|authoriz|authentic|oauth|cookie|bearer|log[_-]?in(?!g)|sign[_-]?(?:in|up)|crypt",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Mention();

    [GeneratedRegex(
        "(?:" + Name + "|" + ShortName + "|" + OtherKey + @"s?)[_\d]{0,4}$(?<!file|path|dir|ur[il]|name|length|^(?:old)?pwd|^-+keys?)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SecretName();
}
