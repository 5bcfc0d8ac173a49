namespace SimGraph.Hosting.Requests.Outcomes;

// SimGraph.TestRunner observes a request to an application with views, and writes a line "source.name=text" for each of these:
//
//   Validation.Input.Email     an error that model binding has found. A handler is free to ignore it.
//   ModelState.Input.Email     an error that the handler has added
//   View.name                  the response to a form is a page; the text is empty for the form's own one
//   ViewData.Error             a text for that page, also from ViewBag or from a property of a Razor page
//   TempData.Error             a text for the next page
//   SessionRead.Cart           a key of the session that the request has read, and likewise SessionWrite
/// <summary>What a handler has told its user in other ways than by the status, and how it has used the session.</summary>
internal sealed class PageNotes(IReadOnlyList<string> lines)
{
    private const string Validation = "Validation", ModelState = "ModelState", View = "View", ViewData = "ViewData", TempData = "TempData";

    // The key under which ASP.NET Core keeps TempData in a session.
    private const string TempDataKey = "__ControllerTempData";

    /// <summary>Whether the response to a form is a page.</summary>
    public bool HasPage => From(View).Any();

    /// <summary>The lines that belong to the response; null if there are none.</summary>
    public string? Messages => string.Join('\n', LinesFrom(Validation, ModelState, View, ViewData, TempData)) is [_, ..] all ? all : null;

    /// <summary>The errors with their fields, as in <c>[Title] The title is too short.</c> Without errors, the other messages.</summary>
    public string Text => string.Join(' ', From(Validation, ModelState).ToArray() is [_, ..] errors
        ? errors.Select(static error => error.Name is [] ? error.Text : $"[{error.Name}] {error.Text}").Concat(Sentences(TempData))
        : Sentences(TempData, ViewData));

    public IEnumerable<string> SessionReads => SessionKeys("SessionRead");

    public IEnumerable<string> SessionWrites => SessionKeys("SessionWrite");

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

    private IEnumerable<string> SessionKeys(string source) => From(source).Select(static note => note.Name).Except([TempDataKey]);

    private IEnumerable<string> LinesFrom(params string[] sources) => lines.Where(line => sources.Contains(line.Split('.', 2)[0]));

    private IEnumerable<(string Name, string Text)> From(params string[] sources) =>
        LinesFrom(sources).Select(static line => line.Split('.', 2)[1].Split('=', 2)).Select(static parts => (parts[0], parts[1]));
}
