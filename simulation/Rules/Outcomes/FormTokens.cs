namespace SimGraph.Rules.Outcomes;

/// <summary>Recognizes antiforgery tokens, which differ in each response although they say nothing about it.</summary>
internal static class FormTokens
{
    // Each payload of ASP.NET Core's data protection begins with the bytes 09 F0 C9 F0, here in Base64.
    private const string Start = "CfDJ8";

    public static bool IsToken(string value) => value.StartsWith(Start, StringComparison.Ordinal);

    /// <summary>Removes the tokens from HTML. In other bodies, such a payload may be a login that the response issues.</summary>
    public static string RemoveFrom(string body) => body.AsSpan().TrimStart() is not ['<', ..]
        ? body
        : string.Concat(body.Split(Start).Select(static (part, index) => index == 0 ? part : part[part.TakeWhile(IsOfToken).Count()..]));

    private static bool IsOfToken(char one) => char.IsAsciiLetterOrDigit(one) || one is '-' or '_';
}
