using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.HttpFiles;

namespace SimGraph.Rules.Generation;

// A request can succeed although its values never reach the handler, which then sells 0 items, and loses no update. Each response of the
// search therefore has an InputReceipt. This class adds the inputs that a handler has looked for, and names those that no request delivers.
/// <summary>Makes sure that the inputs of a route arrive at its handler, or else are reported.</summary>
internal sealed class InputDelivery(SequenceRunner runner, InputChoices choices)
{
    // A handler may stop at its first missing key, or look up numbered keys until one is missing.
    private const int RoundsMax = 8, DiscoveredMax = 32, ValuesPerInput = 3;

    private readonly JsonSerializerOptions _json = new() { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };
    private readonly List<Attempt> _reaching = [];
    private readonly HashSet<RouteInput> _ignored = [];

    /// <summary>The successful requests of the user's files.</summary>
    public List<Exchange> OfUser { get; } = [];

    /// <summary>Sends a request again with the inputs that its handler has missed. A success is never replaced by a refusal.</summary>
    public Attempt WithMissedInputs(Attempt attempt)
    {
        // The filters of a query would only hide the rows that other routes need.
        for (int round = 0; round < RoundsMax && (Writes(attempt) || !attempt.Reaches); round++)
        {
            RouteInput[] missed = Discover(attempt);
            RequestStep step = missed.Aggregate(attempt.Step, (one, input) => one.With(input, ValuesOf(one, input).First()));
            if (missed is [] || Send(step) is not { } next || (attempt.Reaches && !next.Reaches))
            {
                break;
            }

            attempt = next;
        }

        _reaching.AddRange(attempt.Reaches ? [attempt] : []);
        return attempt;
    }

    /// <summary>Puts back the inputs that the search has dropped on its way to a success, as far as the route accepts them.</summary>
    /// <param name="success">The first request that has reached the route.</param>
    /// <param name="usual">The request with all usual inputs.</param>
    public Attempt Completed(Attempt success, RequestStep usual)
    {
        if (!Writes(success))
        {
            return success;
        }

        foreach (RouteInput input in usual.GivenInputs().Intersect(usual.Route!.Inputs).Where(one => !IsEmpty(usual[one])))
        {
            IEnumerable<InputValue> values = IsEmpty(success.Step[input]) ? ValuesOf(success.Step, input).Take(ValuesPerInput) : [];
            success = values.Select(value => Send(success.Step.With(input, value)))
                .FirstOrDefault(fuller => fuller is { Reaches: true } && !success.Statements.Except(fuller.Statements).Any()) ?? success;
        }

        _reaching.Add(success);
        _ignored.UnionWith(success.Step.GivenInputs().Where(input => IsIgnored(success, input)));
        return success;
    }

    /// <summary>Names the inputs that neither a generated request nor one of the user has delivered.</summary>
    public string[] MissingOf(SearchedRoute route)
    {
        if (!route.Successes.Exists(Writes))
        {
            return [];
        }

        // A variant that has no file counts if the files execute all its statements.
        string[] kept = [.. route.Successes.SelectMany(static success => success.Statements)];
        (Attempt Attempt, InputReceipt Receipt)[] sent =
        [
            .. from attempt in _reaching
               where attempt.Step.Route == route && !attempt.Statements.Except(kept).Any()
               select (attempt, ReceiptOf(attempt.Exchange)),
        ];
        InputReceipt[] own = [.. OfUser.Where(exchange => exchange.Route == route.Route).Select(ReceiptOf)];
        IEnumerable<string> inputs =
            from input in Expected(route.Shape.Inputs, route.Shape)
            where !sent.Any(one => Delivers(one.Attempt.Step, one.Receipt, input)) && own.All(receipt => Lacks(receipt, input))
            select input.Field is [] ? $"the {input.Place.ToString().ToLowerInvariant()}" : input.Field;
        IEnumerable<InputReceipt> all = own.Concat(sent.Select(static one => one.Receipt));
        return [.. inputs.Union(route.Shape.CustomBound.Where(member => all.All(receipt => receipt.Unset.ContainsKey(member))))];
    }

    public static bool Writes(Attempt attempt) => attempt.Step.Route!.Writes || attempt.Exchange.Rows is not [];

    private static bool IsEmpty(InputValue value) =>
        value == InputValue.Omitted || value == InputValue.EmptyObject || value == InputValue.EmptyList;

    // MVC looks for a key in the form and then in the query, so one of them suffices.
    private static (string, InputPlace?) KeyOf(RouteInput input) =>
        (input.Field.ToUpperInvariant(), input.Field is [] ? input.Place : null);

    private static IEnumerable<RouteInput> Expected(IEnumerable<RouteInput> inputs, RouteShape shape) => inputs
        .Where(input => input.IsExpected && !InputNames.IsOwnKey(input, shape))
        .SelectMany(input => input is { IsContainer: true, IsTruncated: false } ? Expected(input.Children, shape) : [input]);

    private static bool Lacks(InputReceipt receipt, RouteInput input) => input.Member is { } member
        ? receipt.Unset.ContainsKey(member)
        : receipt.Missed.Exists(missed => (missed.Place, KeyOf(missed)) == (input.Place, KeyOf(input)));

    private bool Delivers(RequestStep step, InputReceipt receipt, RouteInput input)
    {
        // An empty object, or a patch without operations, only stands in for members that are not known.
        if (step[input] == InputValue.EmptyObject || input.IsContainer || _ignored.Contains(input))
        {
            return false;
        }

        bool isGiven = step.GivenInputs().Contains(input);
        return input.Member switch
        {
            null => isGiven && !Lacks(receipt, input) && input is not { IsDiscovered: true, Place: InputPlace.Body },
            _ when receipt.Unset.TryGetValue(input.Member, out string? usual) => isGiven && MayEqual(usual),
            _ => isGiven || receipt.Set.Contains(input.Member),
        };

        // A reference to an earlier response may yield the value of an initializer, or a row version of 0.
        bool MayEqual(string usual) => step[input].Source is null
            ? step[input].Text.Trim('"').Equals(usual, StringComparison.OrdinalIgnoreCase)
            : usual is not [] && !(usual == "0" && InputNames.IsKey(input));
    }

    // No argument shows a body that the handler deserializes itself. But it would refuse a wrong type for a member that it reads.
    private bool IsIgnored(Attempt success, RouteInput input) =>
        input is { Place: InputPlace.Body, Member: null, Confirms: null, IsContainer: false, Kind: not InputKind.Unknown }
        && Send(success.Step.With(input, new("[[]]"))) is { Reaches: true } wrong && ValuesIn(wrong).SequenceEqual(ValuesIn(success));

    // A lenient handler skips the wrong value, and so writes other values. Keys and times differ between any two executions.
    private static IEnumerable<string> ValuesIn(Attempt attempt) =>
        from column in attempt.Exchange.Rows.SelectMany(static row => row.Columns)
        where !column.IsKey && !Guid.TryParse(column.New, out _) && column.New?.Contains(':') != true
        select $"{column.Name}={column.New}";

    private RouteInput[] Discover(Attempt attempt)
    {
        SearchedRoute route = attempt.Step.Route!;
        bool hasJson = route.Shape.Inputs.Exists(static input => input is { Place: InputPlace.Body, IsDiscovered: false });
        RouteInput[] missed =
        [
            .. ReceiptOf(attempt.Exchange).Missed.Where(input => !hasJson || input.Place is not (InputPlace.Body or InputPlace.Form))
                .Where(static input => input.Field.All(static one => char.IsLetterOrDigit(one) || "_-.[]$".Contains(one)))
                .ExceptBy(route.Inputs.Where(static input => !input.IsContainer).Select(KeyOf), KeyOf)
                .Take(DiscoveredMax - route.Inputs.Count(static input => input.IsDiscovered)),
        ];
        route.Shape.Inputs.AddRange(missed);
        return missed;
    }

    private IEnumerable<InputValue> ValuesOf(RequestStep step, RouteInput input) =>
        choices.For(step, input, refused: null).Where(value => input.IsContainer ? !IsEmpty(value) : value != InputValue.Omitted);

    private Attempt? Send(RequestStep step) =>
        runner.Run(step) is [var exchange] && exchange.Route == step.Route!.Route ? new Attempt(step, exchange) : null;

    private InputReceipt ReceiptOf(Exchange exchange) =>
        JsonSerializer.Deserialize<InputReceipt>(exchange.Response.ValuesOf(InputReceipt.Header).LastOrDefault("{}"), _json)!;
}
