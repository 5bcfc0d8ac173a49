using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Calls;

/// <summary>
/// Decides which values of a row or a statement are hidden in reports. There are three cases:
/// <list type="bullet">
/// <item>A column such as <c>password_hash</c> hides its own value, and that of a companion such as <c>salt</c>.</item>
/// <item>A table such as <c>refresh_tokens</c> hides all texts except its labels, because any column may have the secret.</item>
/// <item>So does a value that is the name of a secret, as in the row <c>('api_key', 'abc')</c> of a table of settings.</item>
/// </list>
/// It serves only the output. No verdict may depend on it.
/// </summary>
internal static partial class SecretColumns
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    // The status of a payment, or the action in a log.
    [GeneratedRegex(@"authori[sz]ed|authenticated|log[_-]?in|sign[_-]?(?:in|up)", Options)]
    private static partial Regex Event();

    // A column such as authorized_by or last_login_at records who acted or when, and holds no secret.
    [GeneratedRegex(@"(?:authori[sz]ed|authenticated|log[_-]?in|sign[_-]?(?:in|up))(?=_?(?:by|at|date|time)$)", Options)]
    private static partial Regex RecordOfEvent();

    [GeneratedRegex(@"""[^""]{0,100}""\s{0,8}:")]
    private static partial Regex JsonName();

    [GeneratedRegex(
        @"hash|digest|salt|security_?stamp|otp|nonce|verifier|seed|answer|recovery|(?:key|code|value|data)s?\d*$|(?<![a-z])pin(?![a-z])",
        Options)]
    private static partial Regex Companion();

    [GeneratedRegex("(?:status|state|type|kind)$", Options)]
    private static partial Regex Label();

    /// <summary>Whether a column is hidden whatever its row is.</summary>
    public static bool IsSecret(string? column) =>
        Secrets.AreMentionedIn(column) && Secrets.AreMentionedIn(RecordOfEvent().Replace(column!, " "));

    /// <summary>Whether a value is hidden wherever it is, as JSON with a member <c>token</c> is.</summary>
    public static bool ContainsSecret(string? value) =>
        Secrets.AreMentionedIn(value) && Secrets.AreMentionedIn(Event().Replace(value!, " "));

    /// <summary>
    /// Whether a value says that another one of its row is a secret, as "smtp_password" and "Password of the mail server" do, but not
    /// "Chocolate cookie".
    /// </summary>
    public static bool IsKeyOfSecret(string? value)
    {
        // The name of a secret may have two words, as in "Stripe API key".
        if (value is null || !NamesSecret(value.Replace(' ', '_')))
        {
            return false;
        }

        string[] words = value.Split(' ');
        IEnumerable<string> pairs = words.Zip(words.Skip(1), static (first, second) => $"{first}_{second}");
        return words is [_] || words.Concat(pairs).Any(Secrets.IsNameOfSecret);
    }

    /// <summary>
    /// Whether a value mentions a secret. The name of a member of JSON does not count, because it concerns only that member.
    /// </summary>
    public static bool NamesSecret(string? value) => ContainsSecret(value) && ContainsSecret(JsonName().Replace(value!, " "));

    /// <summary>Returns what the names and the values of a row say about it.</summary>
    public static SecretScope ScopeOf(IEnumerable<(string Name, string? Value)> columns)
    {
        SecretScope scope = SecretScope.None;
        foreach ((string name, string? value) in columns)
        {
            // A password such as 'secret123' says nothing about the other columns.
            if (IsSecret(name))
            {
                scope = SecretScope.Columns;
            }
            else if (IsKeyOfSecret(value))
            {
                return SecretScope.Row;
            }
        }

        return scope;
    }

    /// <param name="column">The name of a column.</param>
    /// <param name="scope">What is known about its row.</param>
    public static bool Hides(string column, SecretScope scope)
    {
        if (IsSecret(column))
        {
            return true;
        }

        return scope switch
        {
            SecretScope.Columns => Companion().IsMatch(column),
            SecretScope.Row => !Label().IsMatch(column),
            _ => false,
        };
    }
}
