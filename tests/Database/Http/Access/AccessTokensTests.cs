using SimGraph.Http.Access;
using Xunit;

namespace SimGraph.Tests.Http.Access;

public sealed class AccessTokensTests
{
    private const string Hash = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";

    [Fact]
    public void Each_line_is_a_token_except_comments_and_empty_lines()
    {
        string text = string.Join(
            "\r\n", "# tokens of the shop", string.Empty, TokenLine.Of("ada", "read", "first") + " # until May",
            $"\t{TokenLine.Of("ada", "operate", "second")}", $"Jürgen write {TokenLine.HashOf("third").ToUpperInvariant()}");

        var tokens = AccessTokens.Parse(text, "tokens");

        Assert.Equal(3, tokens.Count);
        Assert.Equal(("ada", AccessRole.Read), Describe(tokens.Find("first")));
        Assert.Equal(("ada", AccessRole.Operate), Describe(tokens.Find("second")));
        Assert.Equal(("Jürgen", AccessRole.Write), Describe(tokens.Find("third")));
        Assert.Null(tokens.Find("fourth"));
        Assert.Null(tokens.Find(string.Empty));
    }

    [Theory]
    [InlineData($"ada read {Hash}\nbob admin {Hash}", "tokens:2: there is no role 'admin'")]
    [InlineData($"# one\n\nada {Hash}", "tokens:3: a line is 'OWNER ROLE HASH', but this one has a different number")]
    [InlineData($"ada read {Hash} later", "tokens:1: a line is")]
    [InlineData("ada read secret-itself", "tokens:1: the third field is not a SHA-256 hash")]
    [InlineData("ada read 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a0g", "tokens:1: the third field")]
    [InlineData($"ada read {Hash}\n\nbob write {Hash}", "tokens:3: this token is on line 1 too")]
    [InlineData($"a\u0007da read {Hash}", "tokens:1: the owner's name")]
    [InlineData("# nobody", "tokens: there is no token")]
    public void An_invalid_line_is_reported_without_revealing_secrets(string text, string message)
    {
        string actual = Assert.Throws<FormatException>(() => AccessTokens.Parse(text, "tokens")).Message;
        Assert.StartsWith(message, actual, StringComparison.Ordinal);
        Assert.DoesNotContain("secret-itself", actual, StringComparison.Ordinal);
        Assert.DoesNotContain(Hash, actual, StringComparison.Ordinal);
    }

    private static (string Owner, AccessRole Role)? Describe(AccessToken? token) => token is null ? null : (token.Owner, token.Role);
}
