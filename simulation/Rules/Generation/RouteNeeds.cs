using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Generation;

// What a route writes is known only after it has been reached. So its path must tell whether it may help another route. That only orders
// the search: all routes are tried before one is given up, and before a row comes from the model.
/// <summary>Says which routes and rows a route may need.</summary>
/// <param name="routes">The routes of the application.</param>
/// <param name="entities">Those that insert a row from the model.</param>
internal sealed class RouteNeeds(SearchedRoute[] routes, SearchedRoute[] entities)
{
    private readonly Dictionary<SearchedRoute, string[]> _nouns = [];

    /// <summary>The segments that most paths have, such as "api".</summary>
    private string[] Prefixes => field ??=
        [.. from noun in routes.SelectMany(SegmentsOf).CountBy(static one => one) where 2 * noun.Value > routes.Length select noun.Key];

    /// <summary>Returns the routes whose paths name the subject of one of some routes, its keys, or the tables that it has used.</summary>
    public IEnumerable<SearchedRoute> RelatedTo(params IEnumerable<SearchedRoute> needy)
    {
        string[] needs = [.. needy.SelectMany(NeedsOf).Where(static stem => stem is not []).Distinct()];
        return routes.Concat(entities).Where(route => NounsOf(route).Any(noun => needs.Any(need =>
            need.EndsWith(noun, StringComparison.Ordinal) || noun.EndsWith(need, StringComparison.Ordinal))));
    }

    /// <summary>
    /// Returns the entities for which refused requests have looked in vain, or to which their failed writes refer, together with the
    /// entities that those need. Each follows the ones to which it refers, because a route may create it once they exist.
    /// </summary>
    public IEnumerable<SearchedRoute> MissedBy(IEnumerable<SearchedRoute> refused, StepCatalog catalog)
    {
        ObservedCall[] calls = [.. refused.SelectMany(static route => route.Best?.Exchange.Calls ?? [])];
        IEnumerable<string> read = calls.Where(static call => !call.Writes && (call.HasNoRows || call.AnswersNo))
            .SelectMany(static call => TableNames.ReadBy(call).Take(1));
        IEnumerable<SearchedRoute> written = EntitiesOf(calls.Where(static call => call.IsError).SelectMany(TableNames.WrittenBy));
        return EntitiesOf(read).Concat(written.SelectMany(PrincipalsOf)).SelectMany(entity => WithPrincipals(entity, [])).Distinct()
            .Where(entity => !catalog.HasWriterOf(entity.Shape.Table!)).OrderBy(entity => WithPrincipals(entity, []).Count);
    }

    private static IEnumerable<string> SegmentsOf(SearchedRoute route) => route.Shape.Template.Split('/')
        .Where(static segment => segment is [not '{', ..]).Select(InputNames.StemOf).Where(static stem => stem is not []).Distinct();

    private string[] NounsOf(SearchedRoute route) =>
        _nouns.GetValueOrDefault(route) ?? (_nouns[route] = [.. SegmentsOf(route).Except(Prefixes)]);

    private IEnumerable<string> NeedsOf(SearchedRoute route)
    {
        IEnumerable<string> subjects = route.Inputs.Where(InputNames.IsKey).Select(static key => InputNames.SubjectOf(key.Name));
        IEnumerable<string> tables = (route.Successes.FirstOrDefault() ?? route.Best)?.Tables ?? [];
        return route.Shape.Table is { } own
            ? PrincipalsOf(route).Select(static one => one.Shape.Table!).Append(own).Select(InputNames.StemOf)
            : subjects.Concat(tables).Select(InputNames.StemOf).Concat(NounsOf(route).Take(1));
    }

    private IEnumerable<SearchedRoute> EntitiesOf(IEnumerable<string> tables) =>
        tables.Distinct().SelectMany(table => entities.Where(entity => TableNames.Matches(table, entity.Shape.Table!)));

    private IEnumerable<SearchedRoute> PrincipalsOf(SearchedRoute entity) =>
        EntitiesOf(entity.Inputs.Where(static input => !input.IsOptional).Select(static input => input.References).OfType<string>());

    private List<SearchedRoute> WithPrincipals(SearchedRoute entity, List<SearchedRoute> found)
    {
        if (!found.Contains(entity))
        {
            found.Add(entity);
            PrincipalsOf(entity).ToList().ForEach(principal => WithPrincipals(principal, found));
        }

        return found;
    }
}
