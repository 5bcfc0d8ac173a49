using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Endpoints;
using SimGraph.Hosting.Requests.HttpFiles;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Generation;

/// <summary>Proposes the first request for a route, and the changes that may get a refused one further.</summary>
internal sealed partial class StepProposals(StepCatalog catalog)
{
    private const int Writers = 8;

    [GeneratedRegex(@"\b(X-[A-Z][\w-]+|Idempotency-Key)\b")]
    private static partial Regex HeaderName { get; }

    /// <summary>Returns a step with the next free name of its route.</summary>
    public static RequestStep Renamed(RequestStep step)
    {
        int variant = step.Route!.Successes.Count;
        return step with { Name = $"{step.Route.Name.Replace('-', '_')}{(variant == 0 ? null : $"_v{variant + 1}")}", Variant = variant };
    }

    public RequestStep First(SearchedRoute route)
    {
        RequestStep step = Renamed(new RequestStep(string.Empty, route));
        step = step.With(route.Login, route.Shape.NeedsLogin ? catalog.Logins.FirstOrDefault(InputValue.Omitted) : InputValue.Omitted);
        foreach (RouteInput input in route.Inputs)
        {
            // A transfer needs two accounts, but the key in the body of a PUT must be the one in its path.
            InputValue[] values = [.. ValuesFor(step, input, refused: null)];
            bool IsTaken(InputValue value) => value.Source is not null
                && route.Inputs.Any(other => step[other] == value && other.Place == input.Place && other.Name != input.Name);
            step = step.With(input, values.FirstOrDefault(value => !IsTaken(value), values[0]));
        }

        return step;
    }

    /// <summary>Returns the steps that differ in one respect. One with a lower cost is likelier to help.</summary>
    public IEnumerable<(RequestStep Step, int Cost)> After(Attempt refused)
    {
        bool lacksRights = refused.Exchange.AsksForLogin || refused.Exchange.Status == Statuses.Forbidden;
        IEnumerable<(RequestStep, int)> withRights =
            WithOtherRights(refused).Select((step, index) => (step, lacksRights ? index : 6 + (4 * index)));

        // The application has not yet looked at the request.
        if (lacksRights && refused is { Exchange.Calls: [], Blamed: [], Step.Route.Shape.NeedsLogin: true })
        {
            return withRights;
        }

        return [.. WithNamedHeaders(refused), .. withRights, .. WithPreconditions(refused), .. WithOtherValues(refused)];
    }

    /// <summary>Returns variants of a successful step that may take another branch of its handler.</summary>
    public IEnumerable<RequestStep> Branches(Attempt success)
    {
        RequestStep step = success.Step;
        IEnumerable<RequestStep> afterOthers = catalog.WritersFor(success).Select(writer => step.After(writer.Step));
        IEnumerable<RequestStep> withOthers =
            from input in step.Route!.Inputs
            where input.Kind == InputKind.Choice || input.Examples is not [] || step[input] == InputValue.Omitted
            from value in ValuesFor(step, input, refused: null).Except([step[input], InputValue.Omitted])
                .Take(Math.Max(1, input.Examples.Count - 1))
            select step.With(input, value);
        return [step.After(step), .. afterOthers.Take(3), .. withOthers.Take(5)];
    }

    // No metadata has a header that the handler reads itself, but its refusal may name it.
    private static List<(RequestStep, int)> WithNamedHeaders(Attempt refused)
    {
        List<RouteInput> inputs = refused.Step.Route!.Shape.Inputs;
        string? name = HeaderName.Matches(refused.Refusal).Select(static match => match.Value).Except(inputs.Select(static one => one.Name))
            .FirstOrDefault();
        if (name is null)
        {
            return [];
        }

        inputs.Add(new RouteInput { Name = name, Place = InputPlace.Header, Kind = InputKind.Text });
        return [(refused.Step.With(inputs[^1], InputValue.OfText("{{$guid}}")), 0)];
    }

    private IEnumerable<RequestStep> WithOtherRights(Attempt refused)
    {
        (RequestStep step, SearchedRoute route) = (refused.Step, refused.Step.Route!);
        string[] claims = [string.Join("; ", route.Shape.Claims.DefaultIfEmpty("role=Admin")), GrantHeaders.AllPolicies];
        InputValue own = step[route.Login];
        IEnumerable<RequestStep> granted = claims.Select(text => step.With(route.Grant, new($"{GrantHeaders.Claims}: {text}")));
        IEnumerable<InputValue> logins = catalog.Logins.Prepend(own with { Source = own.Source?.ForOtherUser() });
        bool isForbidden =
            step.HasLogin && (refused.Exchange.Status == Statuses.Forbidden || Statuses.IsRedirection(refused.Exchange.Status));
        return [.. isForbidden ? granted : [], .. logins.Except([own]).Select(login => step.With(route.Login, login))];
    }

    private IEnumerable<(RequestStep, int)> WithPreconditions(Attempt refused)
    {
        Attempt[] writers = [.. catalog.WritersFor(refused).Take(Writers)];
        IEnumerable<RequestStep> creators = writers.Where(static writer => writer.Exchange.Request.Method == "POST")
            .DistinctBy(static writer => writer.Exchange.Rows[0].Table).Select(static writer => writer.Step);
        return writers.SelectMany((writer, index) => new[]
        {
            (refused.Step.After(writer.Step), 1 + index), (refused.Step.After(writer.Step.ForOtherUser()), 8 + (2 * index)),
        }).Append((refused.Step.After(creators), 4));
    }

    private IEnumerable<(RequestStep, int)> WithOtherValues(Attempt refused)
    {
        RequestStep step = refused.Step;
        RouteInput[] inputs = [.. step.Route!.Inputs];
        yield return (inputs.Where(static input => input.IsOptional)
            .Aggregate(step, static (rest, input) => rest.With(input, InputValue.Omitted)), 2);
        yield return (inputs.Where(static input => input.Kind == InputKind.DateTime).Aggregate(step, WithoutZone), 5);
        foreach (RouteInput input in inputs)
        {
            (int start, int stride) =
                refused.Blamed.Contains(input) ? (0, 1) : step[input].Source is not null || InputNames.IsKey(input) ? (2, 2) : (5, 3);
            foreach ((int index, InputValue value) in ValuesFor(step, input, refused).Except([step[input]]).Index())
            {
                // A key may be in the path and in the body, and a password has its confirmation.
                IEnumerable<RouteInput> same =
                    inputs.Where(other => step[other] == step[input] && InputNames.Similarity(other.Name, input.Name) > 1
                    && other.Kind == input.Kind && value != InputValue.Omitted);
                yield return (same.Append(input).Aggregate(step, (changed, one) => changed.With(one, value)), start + (stride * index));
            }
        }

        static RequestStep WithoutZone(RequestStep step, RouteInput time) =>
            step.With(time, new(step[time].Text.Replace("Z\"", "\"", StringComparison.Ordinal)));
    }

    private IEnumerable<InputValue> ValuesFor(RequestStep step, RouteInput input, Attempt? refused)
    {
        SearchedRoute route = step.Route!;
        if (input.Kind is InputKind.Object or InputKind.List)
        {
            InputValue[] empty = input.Kind == InputKind.List ? [new("[]"), InputValue.Omitted] : [InputValue.Omitted];
            return route.Shape.Inputs.Contains(input) ? [InputValue.Filled] : input.IsUnusual
                ? [.. empty, InputValue.Filled]
                : [InputValue.Filled, .. empty];
        }

        (InputValue Value, bool IsGood)[] found = catalog.ValuesFor(route, input, refused?.Tables ?? []);
        InputValue[] known =
            [.. found.Take(1).SelectMany(static best => WithOtherOwners(best.Value)), .. found.Skip(1).Select(static one => one.Value)];
        InputValue[] invented = [.. InventedValues.For(step, input, refused?.Refusal ?? string.Empty)];
        bool isKey = InputNames.IsKey(input), isGood = found is [{ IsGood: true }, ..];
        bool refers = isKey || input.Place == InputPlace.Path || InputNames.Has(input.Name, "(token|code|otp|version|account number)$");
        InputValue[] all = refers && isGood
            ? [.. known, .. invented.Take(3)]
            : [.. invented.Take(1), .. known, .. invented.Skip(1).Take(isKey ? 1 : int.MaxValue)];
        if (input.Place == InputPlace.Path)
        {
            return all;
        }

        // An entity that serves as a request has a member for the key that the database assigns.
        bool isOwnKey =
            isKey && InputNames.SubjectOf(input.Name) is [] && route.Shape.Method == "POST" && !route.Shape.Template.Contains('{');
        bool isLeftOut = input.IsUnusual || isOwnKey || (input.IsOptional && refers && !isGood);
        return isLeftOut ? [InputValue.Omitted, .. all] : [.. all.Take(input.IsOptional ? 1 : 4), InputValue.Omitted, .. all];

        static InputValue[] WithOtherOwners(InputValue value) =>
            [value, value with { Source = value.Source!.ForOtherUser() }, value with { Source = value.Source.Again() }];
    }
}
