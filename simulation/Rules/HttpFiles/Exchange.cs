using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.HttpFiles;

/// <summary>A request that has been sent, with its answer and its effects.</summary>
/// <param name="Request">The request.</param>
/// <param name="Status">See <see cref="RequestOutcome.Status"/>. A refused form has 400, and a redirect to the login 401.</param>
/// <param name="Response">The answer.</param>
internal sealed partial record Exchange(HttpMessage Request, int Status, HttpMessage Response)
{
    private const int RefusalLengthMax = 2000;

    // These members of RFC 9457 and of error pages say nothing about the request.
    private static readonly string[] Boilerplate = ["type", "instance", "traceid", "requestid", "timestamp", "stacktrace"];

    /// <summary>The status as the application has sent it.</summary>
    public int SentStatus { get; init; } = Status;

    public PageNotes Page { get; init; } = new([]);

    public Route Route { get; init; } = Route.None;

    /// <summary>The file and the line of the request.</summary>
    public string Place { get; init; } = string.Empty;

    /// <summary>A name by which later requests can refer to it, even if its author has given it none.</summary>
    public string Name { get; init; } = string.Empty;

    public IReadOnlyList<ObservedCall> Calls { get; init; } = [];

    /// <summary>The request as a first run would list it; null if the application has not answered it.</summary>
    public ObservedRequest? Observed { get; init; }

    /// <summary>The rows that it has changed. Each is compared with the state after the application's start.</summary>
    public IReadOnlyList<RowChange> Rows { get; init; } = [];

    /// <summary>The texts that it has passed to a replaced sender of mail, with the names of their parameters.</summary>
    public IReadOnlyList<(string Name, string Text)> Mail { get; init; } = [];

    /// <summary>The last exception that has passed the application's code.</summary>
    public RequestError? Error { get; init; }

    /// <summary>What it has needed from outside the simulation, as a phrase such as "it looks up the host example.org".</summary>
    public string? Lack { get; init; }

    /// <summary>Masks the secret settings of the application, which a refusal may quote.</summary>
    public Func<string, string> HideSecrets { get; init; } = static text => text;

    /// <summary>How many distinct columns it has changed.</summary>
    public int ChangedColumns =>
        Rows.SelectMany(static row => from column in row.Columns where column.New != column.Old select (row.Table, column.Name))
            .Distinct().Count();

    public bool IsSuccess => Statuses.IsSuccess(Status);

    public bool AsksForLogin => Status == Statuses.Unauthorized;

    /// <summary>The path to which it redirects; null if it does not.</summary>
    public string? RedirectPath => Statuses.IsRedirection(SentStatus) && Response.ValuesOf("Location").FirstOrDefault() is { } url
        ? OriginAndQuery().Replace(url, string.Empty)
        : null;

    /// <summary>The cookies that it sets, without those that only carry a message, which may be that of a refusal.</summary>
    public IEnumerable<string> StateCookies => Response.Cookies
        .Where(static cookie => !cookie.StartsWith(".AspNetCore.Mvc.CookieTempDataProvider", StringComparison.Ordinal))
        .Where(cookie => !Page.MessageCookies(Inputs).Contains(cookie.Split('=')[0]));

    /// <summary>See <see cref="PageNotes.SessionWrites"/>.</summary>
    public IEnumerable<string> SessionWrites => Page.SessionWrites(Inputs);

    /// <summary>Whether the application itself has failed, and not a service that the simulation lacks.</summary>
    public bool IsServerError => Status == RequestOutcome.Threw && Lack is null;

    /// <summary>What the application says about a request that it has not executed, in one line.</summary>
    public string Refusal
    {
        get
        {
            string thrown = Error?.Text.Split("\n   at ")[0] ?? string.Empty;
            string body = PageValues.IsPage(Response) ? string.Empty : Response.Text;
            string said = $"{Page.Text} {(JsonValues.Parse(body) is { } json ? MessagesIn(json) : body.Split("   at ")[0])}".Trim();
            bool showsException = thrown is not [] && (Statuses.IsServerError(Status) || said is []);
            string text = Blanks().Replace(HideSecrets(showsException ? thrown : said), " ").Trim();
            return text[..Math.Min(text.Length, RefusalLengthMax)];
        }
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();

    [GeneratedRegex(@"^\w+://[^/]*|[?#].*")]
    private static partial Regex OriginAndQuery();

    private string Inputs => WebUtility.UrlDecode($"{Request.Path} {Request.Text}");

    /// <summary>Returns a phrase such as <c>got 400: "the name is missing"</c>.</summary>
    public string Describe()
    {
        const int LengthMax = 240;
        string refusal = SafeText.Of(Refusal);
        string? quote = refusal is [] ? null : $": \"{(refusal.Length > LengthMax ? $"{refusal[..LengthMax]}…" : refusal)}\"";
        string response = this switch
        {
            { Status: RequestOutcome.Hung } => "no answer",
            { RedirectPath: { } path } => $"{SentStatus} to {SafeText.Of(HideSecrets(path))}",
            { Page.HasPage: true, Status: Statuses.BadRequest } => $"{SentStatus} with errors in the form",
            _ => $"{Status}",
        };
        return $"got {response}{quote}{(Lack is null ? null : $", because {Lack}")}";
    }

    /// <summary>Returns the value of a part such as <c>response.body.$.id</c>; null if it has none.</summary>
    public string? Find(string part) => part.Split('.', 3) switch
    {
        ["response", "headers", "Set-Cookie"] => string.Join("; ", Response.Cookies),
        ["request" or "response", "headers", var name] => MessageOf(part).ValuesOf(name).FirstOrDefault(),
        ["request" or "response", "body"] => MessageOf(part).Text,
        ["request" or "response", "body", var path] => JsonValues.Find(MessageOf(part).Text, path),
        ["link" or "field", ..] => PageValues.Of(Response).FirstOrDefault(one => one.Part == part).Value,
        ["mail", var name] => MailValues.Of(Mail).FirstOrDefault(one => one.Name == name).Value,
        _ => Cells().FirstOrDefault(cell => cell.Part == part).Column?.New,
    };

    /// <summary>Lists the values of the first row that it has written in each table, with parts such as <c>row.Users.Id</c>.</summary>
    public IEnumerable<(string Part, RowChange Row, ColumnChange Column)> Cells() =>
        from row in Rows.Where(static row => row.Kind != RowChangeKind.Deleted).DistinctBy(static row => row.Table)
        from column in row.Columns
        where column.New is not null
        select ($"row.{row.Table.Replace("\"", string.Empty, StringComparison.Ordinal)}.{column.Name}", row, column);

    private static string MessagesIn(JsonElement json)
    {
        var leaves = JsonValues.LeavesOf(json, itemsMax: 20).Where(static leaf => leaf.Value.Any(char.IsLetter)).ToList();
        leaves.RemoveAll(static leaf => leaf.Parent is [] && Boilerplate.Contains(leaf.Name, StringComparer.OrdinalIgnoreCase));
        bool hasDetails = leaves.Count > 1;

        // The errors of a validation are listed under the names of their inputs.
        return string.Join(' ',
            from leaf in leaves
            where !hasDetails || leaf.Path != "$.title"
            select leaf.Parent is not [] && leaf.Path.EndsWith("[0]", StringComparison.Ordinal)
                ? $"[{leaf.Name}] {leaf.Value}"
                : leaf.Value);
    }

    private HttpMessage MessageOf(string part) => part.StartsWith("request", StringComparison.Ordinal) ? Request : Response;
}
