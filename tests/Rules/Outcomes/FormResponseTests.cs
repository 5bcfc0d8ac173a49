using SimGraph.Rules.Effects;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;
using Xunit;

namespace SimGraph.Tests.Rules.Outcomes;

public sealed class FormResponseTests
{
    [Theory]
    [InlineData("View.name=", false, 200)]
    [InlineData("View.name=|Validation.Title=missing", false, 400)]
    [InlineData("View.name=|Validation.Title=missing", true, 200)]
    [InlineData("View.name=|ModelState.=wrong password", true, 400)]
    [InlineData("Validation.Title=missing", false, 200)]
    public void A_page_with_errors_is_a_refusal_unless_the_handler_ignores_them(string notes, bool hasWritten, int meaning) =>
        Assert.Equal(meaning, new PageNotes(notes.Split('|')).MeaningOf(200, () => hasWritten));

    [Theory]
    [InlineData("/Orders/Details/10", "TempData.Note=Order 10 is saved", false)]
    [InlineData("/Home/Error", null, true)]
    [InlineData("/Orders/Details/7", "TempData.Note=Nothing is saved", true)]
    [InlineData("/Orders/Details/7", "TempData.Failed=", true)]
    public void Another_page_or_message_is_a_refusal_but_another_key_is_not(string location, string? message, bool isRefusal)
    {
        static RequestOutcome Saved(int key) =>
            new(302) { Answer = new($"/Orders/Details/{key}", null) { Messages = $"TempData.Note=Order {key} is saved" } };

        AnswerChange kind = new AnswerReader([Saved(7), Saved(8)]).KindOf(302, new(location, null) { Messages = message });

        Assert.Equal(isRefusal, kind == AnswerChange.Refusal);
    }

    [Fact]
    public void A_message_inside_JSON_is_compared()
    {
        static AnswerContent Toast(string text) => new("/", null) { Messages = $$"""TempData.Toast={"Seconds":5,"Text":"{{text}}"}""" };

        Assert.Equal(AnswerChange.Refusal, new AnswerReader([new(302) { Answer = Toast("Saved") }]).KindOf(302, Toast("Failed")));
    }

    [Theory]
    [InlineData("ModelState.=Try again", false)]
    [InlineData("ModelState.=Try again|View.name=", true)]
    [InlineData("Session.Note=Try again", true)]
    [InlineData("Cookie.note=Try again", true)]
    public void Only_what_a_page_can_show_is_a_message(string notes, bool isShown) =>
        Assert.Equal(isShown, $"{new PageNotes(notes.Split('|')).Messages}".Contains("Try again", StringComparison.Ordinal));

    [Theory]
    [InlineData("SessionWrite.Cart=", true)]
    [InlineData("SessionWrite.Street=|Session.Street=Main Street", true)]
    [InlineData("SessionWrite.Note=|Session.Note=Try again", false)]
    [InlineData("SessionWrite.__ControllerTempData=", false)]
    public void A_message_in_the_session_is_no_effect(string notes, bool isEffect)
    {
        var exchange = new Exchange(new([], [.. "street=Main+Street"u8]), 302, new(["Set-Cookie:.Shop=1; path=/"], []))
        {
            Page = new PageNotes([.. notes.Split('|'), "SessionCookie..Shop="]),
        };

        Assert.Equal((isEffect, isEffect), (exchange.SessionWrites.Any(), exchange.StateCookies.Any()));
    }

    [Theory]
    [InlineData("\n<input value='CfDJ8a-_1'><b>7</b>", "\n<input value=''><b>7</b>")]
    [InlineData("{'token':'CfDJ8a'}", "{'token':'CfDJ8a'}")]
    public void Tokens_are_removed_only_from_pages(string body, string compared) => Assert.Equal(compared, FormTokens.RemoveFrom(body));

    [Fact]
    public void A_response_offers_the_keys_of_its_addresses_and_fields()
    {
        byte[] html =
        [
            .. """
            <a href="/Admin/Books/Edit/12">a</a> <a href="/Shelves/Edit?id=3">b</a> <a href="/Home/About">c</a>
            <input type="hidden" name="Book.Version" value="AB&#x2B;"> <input name="Title" value="x">
            <select name="Empty"></select> <select id="a" name="AuthorId"><option value="">-</option><option value="41">d</option></select>
            """u8,
        ];

        Assert.Equal(
            [("link.Orders", "7"), ("link.Books", "12"), ("link.Shelves", "3"), ("field.Book.Version", "AB+"), ("field.AuthorId", "41")],
            PageValues.Of(new HttpMessage(["Location:https://localhost/Orders/7", "Content-Type:text/html"], html)));
    }
}
