namespace SimGraph.Rules.Generation;

// Most refusals only mean that another route must come first, because each success can supply a login, a key or a precondition. So the
// routes take turns in rounds. The search makes the cheapest effort that can still help, and returns to the cheapest after each success:
//
//   1. short and then long turns for the routes that may give the first login, because most others are refused without one
//   2. a short turn for the wanted routes, and for the writers that they may need
//   3. a glance at the queries that they may need
//   4. the user's files as beginnings; they come late, because a file cannot be repeated for the second user
//   5. the same turns for all routes
//   6. a row from the model, for a table that no route has filled
//   7. invented logins
//   8. further attempts for the wanted routes, and then for all
//
// A team cannot repair the routes of a package, such as the dozens of pages of Identity. So these get only short turns, and only if they
// are wanted or may give the first login.
/// <summary>Decides which route gets the next attempts of a <see cref="RouteSearch"/>.</summary>
/// <param name="routes">The routes of the application, in the order of a round.</param>
/// <param name="entities">Those that insert a row from the model.</param>
/// <param name="catalog">The successes so far.</param>
/// <param name="search">Makes at most that many new attempts at a route, and returns their number.</param>
internal sealed class SearchOrder(
    SearchedRoute[] routes, SearchedRoute[] entities, StepCatalog catalog, Func<SearchedRoute, int, int> search)
{
    public const int ShortTurn = 5, MediumTurn = 12, LongTurn = 30;
    private const int Glance = 2, Creators = 2, AttemptsPerRoute = 80;

    private readonly RouteNeeds _needs = new(routes, entities);
    private readonly Dictionary<SearchedRoute, int> _spent = [];
    private readonly Dictionary<(SearchedRoute, int Turn), (int, int)> _knownAtTurn = [];
    private readonly HashSet<SearchedRoute> _needed = [];
    private SearchedRoute[] _wanted = [];

    /// <summary>The successful requests of the user's files that are not in the catalog yet.</summary>
    public List<Attempt> OfFiles { get; } = [];

    /// <summary>Once this returns false, no route gets a turn.</summary>
    public Func<bool> MayContinue { get; init; } = static () => true;

    /// <summary>Is called whenever short turns no longer help, and so before any route gets more than those.</summary>
    public Action Stalled { get; init; } = static () => { };

    private bool HasLogin => catalog.Logins.Any(static login => login.Source?.Route is { IsEntrance: true });

    private IEnumerable<SearchedRoute> Pending => _needed.Where(static route => route.Successes is []).OrderBy(static one => one.Number);

    /// <summary>Searches until some routes are reached, or no effort helps.</summary>
    /// <param name="wanted">The routes.</param>
    /// <param name="lastTurn">The length of the turns in the last effort.</param>
    public void Reach(IEnumerable<SearchedRoute> wanted, int lastTurn)
    {
        _wanted = [.. wanted];
        _needed.Clear();
        _needed.UnionWith(_wanted);
        Func<bool>[] efforts =
        [
            AddNeeded,
            LogIn,
            () => Round(_needed.Where(route => route.Writes || _wanted.Contains(route)), ShortTurn),
            () => Round(_needed.Where(MayShowValues), Glance),
            Stall,
            AddFiles,
            () => Round(routes.Where(static route => route.Writes), ShortTurn),
            () => Round(routes.Where(MayShowValues), Glance),
            () => _needs.MissedBy(Pending, catalog).ToArray().Any(CreateRow),
            InventUsers,
            () => Round(_wanted, lastTurn),
            () => lastTurn == LongTurn && Round(routes, LongTurn),
        ];
        bool hasHelped = true;
        while (hasHelped && IsOpen())
        {
            hasHelped = efforts.Any(static effort => effort());
        }
    }

    /// <summary>Returns the other writers that may use the same rows as some routes, and so may disturb them.</summary>
    public IEnumerable<SearchedRoute> PartnersOf(SearchedRoute[] wanted) =>
        _needs.RelatedTo(wanted).Except(wanted).Where(static route => route is { Writes: true, Shape.IsInPackage: false });

    /// <summary>Gives some routes one short turn.</summary>
    public void TryOnce(IEnumerable<SearchedRoute> wanted)
    {
        _wanted = [.. wanted];
        Round(_wanted, ShortTurn);
    }

    private bool IsOpen() => MayContinue() && _wanted.Any(static route => route.Successes is []);

    // A list has the keys of initial rows, and a form its hidden fields.
    private bool MayShowValues(SearchedRoute query) =>
        !query.Writes && (query.FixedPath == query.Shape.Template || Pending.Any(one => one.Writes && one.FixedPath == query.FixedPath));

    // Few routes need a query or an update, so a refusal must come first.
    private bool AddNeeded()
    {
        (int before, SearchedRoute[] pending) = (_needed.Count, [.. Pending]);
        SearchedRoute[] refused = Array.FindAll(pending, static route => route.Best is not null);
        bool needsLogin = refused is not [] || pending.Any(static route => route.Shape.NeedsLogin);
        _needed.UnionWith(routes.Where(route => route.IsEntrance && needsLogin));
        _needed.UnionWith(_needs.RelatedTo(pending).Except(entities).Where(static route => route.Shape.Method == "POST"));
        _needed.UnionWith(_needs.RelatedTo(refused).Except(entities).Where(static route => route.Shape.Method != "DELETE"));
        return _needed.Count > before;
    }

    // A login may need a route between it and the registration, such as a confirmation.
    private bool LogIn()
    {
        SearchedRoute[] entrances = HasLogin ? [] : [.. Pending.Where(static route => route.IsEntrance)];
        SearchedRoute[] near = [.. _needs.RelatedTo(entrances).Where(static route => route is { Shape.NeedsLogin: false, Writes: true })];
        bool isRegistered = routes.Any(static route => route is { IsEntrance: true, Successes: not [] });
        (SearchedRoute[] Routes, int Turn)[] steps =
            [(isRegistered ? [.. entrances, .. near] : [], ShortTurn), (entrances, LongTurn), (isRegistered ? near : [], LongTurn)];
        return steps.Any(step => step.Routes.Any(route => Round([route], step.Turn)));
    }

    private bool Stall()
    {
        Stalled();
        return false;
    }

    private bool AddFiles()
    {
        int before = catalog.Count;
        OfFiles.ForEach(catalog.Add);
        OfFiles.Clear();
        if (catalog.Count > before)
        {
            _spent.Clear();
            _knownAtTurn.Clear();
        }

        return catalog.Count > before;
    }

    // A row that the application has created itself is in a state that can really occur, so the routes that may create it come first.
    // Routes with longer paths usually act on an existing row.
    private bool CreateRow(SearchedRoute entity) =>
        _needs.RelatedTo(entity).Except(entities).Where(static route => route is { Shape.Method: "POST", Successes: [] })
            .OrderBy(static route => route.Shape.Template.Length).Take(Creators).Any(route => Round([route], LongTurn))
        || Round(_needs.RelatedTo(entity).Where(static route => !route.Writes), Glance)
        || (MayContinue() && GiveTurn(entity, MediumTurn));

    private bool InventUsers()
    {
        bool isDue = !catalog.InventsUsers && !routes.Any(static route => route.Successes.Exists(static one => one.Step.HasLogin));
        catalog.InventsUsers |= isDue;
        return isDue;
    }

    /// <summary>Returns whether any route has made progress.</summary>
    private bool Round(IEnumerable<SearchedRoute> players, int turn)
    {
        bool IsDue(SearchedRoute route) =>
            route.Successes is [] && (!route.Shape.IsInPackage || _wanted.Contains(route) || (route.IsEntrance && !HasLogin));
        bool hasHelped = false;
        foreach (SearchedRoute route in routes.Intersect(players).Where(IsDue).TakeWhile(_ => IsOpen()))
        {
            hasHelped |= GiveTurn(route, turn);
        }

        return hasHelped;
    }

    private bool GiveTurn(SearchedRoute route, int turn)
    {
        (int before, int spent) = (catalog.Count, _spent.GetValueOrDefault(route));
        if (!_knownAtTurn.TryGetValue((route, turn), out (int, int) known) || known != KnownFor(route, turn))
        {
            // A route that has used up its attempts still tries what the others have found since.
            int allowed = route.Shape.IsInPackage && _wanted.Contains(route) ? ShortTurn : AttemptsPerRoute;
            _spent[route] = spent + search(route, spent < allowed ? Math.Min(turn, allowed) : Glance);
            _knownAtTurn[(route, turn)] = KnownFor(route, turn);
        }

        return catalog.Count > before;
    }

    /// <summary>Counts the logins and successes that may help a route. Only a change of them repeats a turn.</summary>
    private (int, int) KnownFor(SearchedRoute route, int turn)
    {
        HashSet<SearchedRoute> related = [.. _needs.RelatedTo(route)];
        bool hasFailedWrite = route.Best?.Exchange.Calls.Any(static call => call.IsError) == true;
        return (catalog.Logins.Count(), catalog.CountOf(one => one.Step.Route switch
        {
            { Shape.Method: "PUT" or "PATCH" or "DELETE" } when turn <= ShortTurn => false,
            _ when route.Best?.Tables.Any(one.Writes) == true => true,
            null => false,
            { Shape.Table: not null } when hasFailedWrite => true,
            { Writes: true } writer => related.Contains(writer),
            var query => related.Contains(query) && (query.FixedPath == route.FixedPath || ShowsInitialRows(one)),
        }));

        static bool ShowsInitialRows(Attempt query) =>
            !query.Step.Sources().Any() && query.Step.Preconditions is [] && query.Exchange.Calls.Any(static call => !call.HasNoRows);
    }
}
