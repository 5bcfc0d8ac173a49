using System.Text.RegularExpressions;
using SimGraph.Rules.Findings;
using Xunit;

namespace SimGraph.Tests.Rules.Findings;

public sealed partial class CallTextTests
{
    private const string Nested =
        """SELECT "c"."Id", "c"."Name", "c"."Subject", (SELECT count(*) FROM "Items" AS "i" WHERE "i"."Cart" = "c"."Id") FROM "Carts" """
        + """AS "c" WHERE "c"."Name" IN ('it''s (mine', 'a; b') AND "c"."Owner" = 123456""";

    private const string Batch = """DELETE FROM "CartItems" WHERE "Id" = 2; INSERT INTO "Orders" ("Customer", "Note") """
        + """VALUES (2, 'Please ring the bell twice, and wait'); UPDATE "Products" SET "Name" = 'rye', "Stock" = 48 WHERE "Id" = 1""";

    private const string Row = "1 row: (Id = 1, CustomerId = 1, ProductId = 1, Name = 'annaabe', Stock = 100)";
    private const string Message = """POST /charges/new?id=7 {"order":{"id":17,"lines":[{"name":"a \" b","count":2}]},"sum":1250}""";

    [GeneratedRegex("""'(?:[^']|'')*'|"(?:[^"\\]|\\.)*"|\w+""")]
    private static partial Regex Tokens();

    [GeneratedRegex(@"\([^(){}\[\]]*\)|\{[^(){}\[\]]*\}|\[[^(){}\[\]]*\]")]
    private static partial Regex Brackets();

    [Theory]
    [InlineData(Nested)]
    [InlineData(Batch)]
    [InlineData(Row)]
    [InlineData(Message)]
    public void At_every_length_all_tokens_are_whole_and_all_brackets_are_closed(string text)
    {
        string[] whole = [.. Tokens().Matches(text).Select(static token => token.Value), "'…'"];
        for (int length = 1; length <= text.Length; length++)
        {
            string shortened = new CallText().Shorten(text, length), signs = Tokens().Replace(shortened, string.Empty);
            while (Brackets().IsMatch(signs))
            {
                signs = Brackets().Replace(signs, string.Empty);
            }

            Assert.InRange(shortened.Length, 1, length);
            Assert.Empty(Tokens().Matches(shortened).Select(static token => token.Value).Except(whole));
            Assert.DoesNotMatch("""['"()\[\]{}]""", signs);
        }
    }

    [Theory]
    [InlineData(Nested, 44, """SELECT … FROM "Carts" AS "c" WHERE …""")]
    [InlineData(Batch, 60, """…; UPDATE "Products" SET …, "Stock" = 48 WHERE "Id" = 1""")]
    [InlineData(Row, 40, "1 row: (Id = 1, …, Stock = 100)")]
    [InlineData("INSERT INTO notes VALUES (1, 'cut in the mid...", 46, "INSERT INTO notes VALUES (1, …)")]
    public void The_table_and_the_wrong_column_remain(string text, int length, string expected) =>
        Assert.Equal(expected, new CallText("Products", "Stock").Shorten(text, length));
}
