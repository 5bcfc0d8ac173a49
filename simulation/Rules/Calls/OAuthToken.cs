using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Rules.Calls;

/// <summary>An OAuth access token that a server has issued to the application (RFC 6749, section 5.1).</summary>
/// <param name="Hash">Stands for the token, which is a secret.</param>
/// <param name="Lifetime">Its <c>expires_in</c>.</param>
internal sealed partial record OAuthToken(ulong Hash, TimeSpan Lifetime)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>The virtual time of the call that has asked for it.</summary>
    public TimeSpan IssuedAt { get; init; }

    [GeneratedRegex(@"""access_?token""\s*:\s*""([^""]+)""", Options)]
    private static partial Regex Token();

    [GeneratedRegex(@"""expires_?in""\s*:\s*""?([1-9][0-9]{0,8})\b", Options)]
    private static partial Regex Seconds();

    [GeneratedRegex(@"\nAuthorization: *Bearer +([^\r]+)", Options)]
    private static partial Regex Bearer();

    /// <summary>Returns null unless the body of an answer has a token and its lifetime.</summary>
    public static OAuthToken? IssuedIn(string? body) =>
        body is not null && HashOf(Token().Match(body)) is { } hash && Seconds().Match(body) is { Success: true } seconds
            ? new OAuthToken(hash, TimeSpan.FromSeconds(int.Parse(seconds.Groups[1].Value, CultureInfo.InvariantCulture)))
            : null;

    /// <summary>Returns the hash of the token in the headers of a request; null if there is none.</summary>
    public static ulong? SentIn(string headers) => HashOf(Bearer().Match(headers));

    private static ulong? HashOf(Match token)
    {
        var text = new CallBody();
        text.Add(Encoding.UTF8.GetBytes(token.Groups[1].Value));
        return token.Success ? text.Hash : null;
    }
}
