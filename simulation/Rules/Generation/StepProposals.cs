using System.Text.RegularExpressions;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Generation;

/// <summary>Proposes the first request for a route, and the changes that may get a refused one further.</summary>
internal sealed partial class StepProposals(StepCatalog catalog)
{
    private const int Writers = 8;

    // The cost of the first change of a kind. The second costs twice as much, and so on.
    private const int Likely = 1, Possible = 2, Unlikely = 4;

    private readonly InputChoices _choices = new(catalog);

    [GeneratedRegex(@"\b(X-[A-Z][\w-]+|Idempotency-Key)\b")]
    private static partial Regex HeaderName();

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
            InputValue[] values = _choices.For(step, input, refused: null);
            bool IsTaken(InputValue value) => value.Source is not null
                && route.Inputs.Any(other => step[other] == value && other.Place == input.Place && !IsSameKey(other, input));
            step = step.With(input, values.FirstOrDefault(value => !IsTaken(value), values[0]));
        }

        return step;
    }

    /// <summary>Returns the steps that differ in one respect. One with a lower cost is likelier to help.</summary>
    public IEnumerable<(RequestStep Step, int Cost)> After(Attempt refused)
    {
        bool lacksRights = refused.Exchange.AsksForLogin || refused.Exchange.Status == Statuses.Forbidden;
        IEnumerable<(RequestStep, int)> withRights = Priced(lacksRights ? Likely : Unlikely, WithOtherRights(refused));

        // The application has not yet looked at the request.
        if (lacksRights && refused is { Exchange.Calls: [], Blamed: [], Step.Route.Shape.NeedsLogin: true })
        {
            return withRights;
        }

        return
        [
            .. WithNamedHeaders(refused), .. withRights, .. WithPreconditions(refused), .. WithOtherValues(refused),
            .. Priced(Possible, WithOtherSources(refused.Step)),
        ];
    }

    /// <summary>Returns variants of a successful step that may take another branch of its handler.</summary>
    public IEnumerable<RequestStep> Branches(Attempt success)
    {
        RequestStep step = success.Step;
        IEnumerable<RequestStep> afterOthers = catalog.WritersFor(success).Select(writer => step.After(writer.Step));
        IEnumerable<RequestStep> withOthers =
            from input in step.Route!.Inputs
            where input.Kind == InputKind.Choice || input.Examples is not [] || step[input] == InputValue.Omitted
            from value in _choices.For(step, input, refused: null).Except([step[input], InputValue.Omitted])
                .Take(Math.Max(1, input.Examples.Count - 1))
            select step.With(input, value);

        // An input that no request delivers is reported as a gap, so all of these variants are tried.
        IEnumerable<RequestStep> withUnusual =
            from input in step.Route.Inputs
            where input is { IsUnusual: true, IsExpected: true }
            from value in _choices.For(step, input, refused: null).Except([step[input], InputValue.Omitted]).Take(2)
            select step.With(input, value);

        // The search may have dropped inputs whose rows did not exist yet, such as the items of an order before the first product.
        return [step.After(step), .. afterOthers.Take(3), .. withOthers.Take(5), .. withUnusual, First(step.Route)];
    }

    private static bool IsSameKey(RouteInput one, RouteInput other) =>
        one.Name.Equals(other.Name, StringComparison.OrdinalIgnoreCase) || (IdentifiesModel(one) && IdentifiesModel(other));

    private static bool IdentifiesModel(RouteInput input) => input.IsKeyOfParent || InputNames.WordsOf(input.Name) == "id";

    private static IEnumerable<(RequestStep, int)> Priced(int cost, IEnumerable<RequestStep> changes) =>
        changes.Select((step, index) => (step, cost * (index + 1)));

    // No metadata has a header that the handler reads itself, but its refusal may name it.
    private static List<(RequestStep, int)> WithNamedHeaders(Attempt refused)
    {
        List<RouteInput> inputs = refused.Step.Route!.Shape.Inputs;
        IEnumerable<string> named = HeaderName().Matches(refused.Refusal).Select(static match => match.Value);
        string? name = named.Except(inputs.Select(static one => one.Name)).FirstOrDefault();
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
        InputValue own = step[route.Login];
        IEnumerable<RequestStep> asOthers = catalog.Logins.Prepend(own with { Source = own.Source?.ForOtherUser() }).Except([own])
            .Select(login => step.With(route.Login, login));
        bool isForbidden = refused.Exchange.Status == Statuses.Forbidden || Statuses.IsRedirection(refused.Exchange.Status);
        return step.HasLogin && isForbidden
            ? [Granted(string.Join("; ", route.Shape.Claims.DefaultIfEmpty("role=Admin"))), .. asOthers, Granted(GrantHeaders.AllPolicies)]
            : asOthers;

        RequestStep Granted(string claims) => step.With(route.Grant, new($"{GrantHeaders.Claims}: {claims}"));
    }

    private IEnumerable<(RequestStep, int)> WithPreconditions(Attempt refused)
    {
        Attempt[] writers = [.. catalog.WritersFor(refused).Take(Writers)];
        IEnumerable<RequestStep> creators = writers.Where(static writer => writer.Exchange.Request.Method == "POST")
            .DistinctBy(static writer => writer.Exchange.Rows[0].Table).Select(static writer => writer.Step);
        return
        [
            .. Priced(Likely, writers.Select(writer => OnRowsOf(writer.Step, refused.Step).After(writer.Step))),
            .. Priced(Unlikely, writers.Select(writer => refused.Step.After(writer.Step.ForOtherUser()))),
            .. Priced(Possible, [refused.Step.After(creators)]),

            // The application may refuse to remove the last row of a kind.
            .. Priced(Possible, from one in refused.Step.Sources() where one.Route!.Writes select refused.Step.After(one.Again())),
        ];
    }

    // A precondition is of no use if it prepares another variant of the row that the step names.
    private static RequestStep OnRowsOf(RequestStep precondition, RequestStep step)
    {
        IEnumerable<(RequestStep Own, RequestStep Prepared)> variants =
            from own in step.Sources().Except(precondition.Sources())
            from prepared in precondition.Sources().Except(step.Sources())
            where (own.Route, own.IsOfSecondUser) == (prepared.Route, prepared.IsOfSecondUser)
            select (own, prepared);
        return variants.Aggregate(step, static (changed, variant) => changed.WithSource(variant.Own, variant.Prepared));
    }

    // The row that a request names may be of the wrong kind, for example because it was created with "archived": true.
    private IEnumerable<RequestStep> WithOtherSources(RequestStep step) =>
        from source in step.Sources()
        from other in WithOtherChoices(source).Select(static (one, index) => one.AsAlternative(index + 1))
        select step.WithSource(source, other);

    private IEnumerable<RequestStep> WithOtherChoices(RequestStep step) =>
        from input in step.Route!.Inputs
        where input.Kind == InputKind.Choice
        from value in _choices.For(step, input, refused: null).Except([step[input], InputValue.Omitted]).Take(2)
        select step.With(input, value);

    private IEnumerable<(RequestStep, int)> WithOtherValues(Attempt refused)
    {
        RequestStep step = refused.Step;
        RouteInput[] inputs = [.. step.Route!.Inputs];
        RequestStep minimal = step.With(inputs.Where(input => input.IsOptional && !IsWholeModel(input)), InputValue.Omitted);
        RequestStep local = inputs.Where(static input => input.Kind == InputKind.DateTime).Aggregate(step, WithoutZone);
        return Priced(Possible, [minimal, local]).Concat(inputs.SelectMany(input => Priced(CostOf(input), ChangesOf(input))));

        bool IsWholeModel(RouteInput input) => input.Kind == InputKind.Object && step.Route.Shape.Inputs.Contains(input);

        int CostOf(RouteInput input) => input switch
        {
            _ when refused.Blamed.Contains(input) => Likely,
            _ when step[input].Source is not null || InputNames.IsKey(input) => Possible,
            _ => Unlikely,
        };

        IEnumerable<RequestStep> ChangesOf(RouteInput input) =>
            from value in _choices.For(step, input, refused).Except([step[input]])
            select step.With(inputs.Where(other => other == input || (value != InputValue.Omitted && Repeats(other, input))), value);

        // A key may be in the path and in the body, and a password has its confirmation.
        bool Repeats(RouteInput other, RouteInput input) =>
            (step[other], other.Kind) == (step[input], input.Kind)
                && InputNames.Similarity(other.Name, input.Name) >= InputNames.SameEnding;

        static RequestStep WithoutZone(RequestStep step, RouteInput time) =>
            step.With(time, new(step[time].Text.Replace("Z\"", "\"", StringComparison.Ordinal)));
    }
}
