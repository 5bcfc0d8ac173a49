namespace SimGraph.Rules.Outcomes;

// SimGraph.TestRunner observes a request to an application with views, and writes a line "source.name=text" for each of these:
//
//   Validation.Input.Email     an error that model binding has found. A handler is free to ignore it.
//   ModelState.Input.Email     an error that the handler has added
//   View.name                  the response to a form is a page; the text is empty for the form's own one
//   ViewData.Error             a text for that page, also from ViewBag or from a property of its model
//   TempData.Error             a text for that page or the next one
//   Session.Error              a sentence that the request has stored in the session, and likewise Cookie
//   SessionCookie.name         the cookie of the session, if the request has stored anything there
//   SessionRead.Cart           a key of the session that the request has read, and likewise SessionWrite
/// <summary>What a handler has told its user in other ways than by the status, and how it has used the session.</summary>
internal sealed class PageNotes(IReadOnlyList<string> lines)
{
    private const string Validation = "Validation", ModelState = "ModelState", View = "View", ViewData = "ViewData", TempData = "TempData";
    private const string Session = "Session", Cookie = "Cookie";

    // The key under which ASP.NET Core keeps TempData in a session.
    private const string TempDataKey = "__ControllerTempData";

    /// <summary>Whether the response to a form is a page.</summary>
    public bool HasPage => From(View).Any();

    /// <summary>The lines that the user can see; null if there are none. A redirect discards the errors of ModelState.</summary>
    public string? Messages
    {
        get
        {
            string[] ofPage = HasPage ? [Validation, ModelState, View, ViewData] : [];
            return string.Join('\n', LinesFrom([.. ofPage, TempData, Session, Cookie])) is [_, ..] all ? all : null;
        }
    }

    /// <summary>The errors with their fields, as in <c>[Title] The title is too short.</c> Without errors, the other messages.</summary>
    public string Text => string.Join(' ', From(Validation, ModelState).ToArray() is [_, ..] errors
        ? errors.Select(static error => error.Name is [] ? error.Text : $"[{error.Name}] {error.Text}").Concat(Sentences(TempData))
        : Sentences(TempData, ViewData, Session, Cookie));

    public IEnumerable<string> SessionReads => SessionKeys("SessionRead");

    /// <summary>Returns the keys of the session whose data has changed. A refusal stores a message too, so that does not count.</summary>
    /// <param name="inputs">The text of the request. A sentence from it, such as an address, is data.</param>
    public IEnumerable<string> SessionWrites(string inputs) => SessionKeys("SessionWrite").Except(KeysOfMessages(Session, inputs));

    /// <summary>Returns the names of the cookies that were set only for a message.</summary>
    /// <param name="inputs">See <see cref="SessionWrites"/>.</param>
    public IEnumerable<string> MessageCookies(string inputs) =>
        KeysOfMessages(Cookie, inputs).Concat(SessionWrites(inputs).Any() ? [] : From("SessionCookie").Select(static note => note.Name));

    /// <summary>Returns 400 in place of 200 if the form is shown again with errors.</summary>
    /// <param name="status">The status of the response.</param>
    /// <param name="hasWritten">Whether the handler has written anything, which shows that it ignores the errors of binding.</param>
    public int MeaningOf(int status, Func<bool> hasWritten)
    {
        if (status != RequestOutcome.Returned || !HasPage)
        {
            return status;
        }

        bool isRefused = From(ModelState).Any() || (From(Validation).Any() && !hasWritten());
        return isRefused ? Statuses.BadRequest : status;
    }

    // A single word is data for the page, such as an address or a key.
    private IEnumerable<string> Sentences(params string[] sources) =>
        From(sources).Select(static note => note.Text).Where(static text => text.Contains(' ') || !text.All(char.IsAscii));

    private IEnumerable<string> KeysOfMessages(string source, string inputs) =>
        from note in From(source) where !inputs.Contains(note.Text, StringComparison.Ordinal) select note.Name;

    private IEnumerable<string> SessionKeys(string source) => From(source).Select(static note => note.Name).Except([TempDataKey]);

    private IEnumerable<string> LinesFrom(params string[] sources) =>
        lines.Where(line => sources.Contains(line.Split('.', 2)[0])).Distinct();

    private IEnumerable<(string Name, string Text)> From(params string[] sources) =>
        LinesFrom(sources).Select(static line => line.Split('.', 2)[1].Split('=', 2)).Select(static parts => (parts[0], parts[1]));
}
