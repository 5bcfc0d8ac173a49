using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Rules.Generation;

// For one route, this is a best-first search. It sends the likeliest request, and learns from the refusal: which inputs it names, and
// which tables the handler has read. A change that gets further, or gets a new refusal, is continued first.
//
// SearchOrder chooses the routes. Those that write come first, and each gets its first pass as soon as it is reached, accounts a bit later.
// Only then come the queries, the long turns, the variants of successful requests that execute other statements, and packages. There are
// no random choices, and all limits count requests, so the result is the same on every machine, unless the user limits the time.
//
// OpenAPI is not read, because many services do not publish it, and it lacks policies. Responses of other services are not invented,
// because findings would then depend on guesses.
//
// The search is itself a run of the simulator, so it cannot reach a real server, and it sees the statements and rows of each request. A
// generated request refers to earlier responses instead of containing their keys and tokens, so its file can be replayed and has no
// secrets.
//
// A route gets about 80 attempts, and as many again that begin with the user's own files. Each run of the search may take 20 CPU minutes,
// or three quarters of what --time or --cpu-time has left.
//
// Between its attempts, the search restores rows and clears IMemoryCache. Other state in memory remains, so a generated file may fail in
// its own run. Its route is then reported as not checked.
/// <summary>Finds sequences of requests that reach the routes of an application.</summary>
internal sealed class RouteSearch
{
    private const int SequencesPerRoute = 3;

    // These are added to the costs of the changes that follow an attempt.
    private const int AfterProgress = -10, AfterNewRefusal = -2, AfterSetback = 8;

    private readonly StepCatalog _catalog = new();
    private readonly SequenceRunner _runner;
    private readonly FirstPasses _firstPasses;
    private readonly StepProposals _proposals;
    private readonly InputDelivery _delivery;
    private readonly SearchedRoute[] _routes;
    private readonly SearchedRoute[] _wanted;
    private readonly SearchOrder _order;
    private readonly Dictionary<string, RequestStep> _withRivals = [];
    private readonly HashSet<Route> _reachedByFiles = [];

    /// <param name="shapes">The routes, including those that insert rows from the model.</param>
    /// <param name="omitted">Those that get no request, because one has ended an earlier search.</param>
    /// <param name="runner">Sends the requests.</param>
    /// <param name="firstPasses">Receives each file that reaches its route.</param>
    public RouteSearch(IEnumerable<RouteShape> shapes, IReadOnlyList<string> omitted, SequenceRunner runner, FirstPasses firstPasses)
    {
        HashSet<string> names = [];
        SearchedRoute[] all =
            [.. shapes.OrderBy(OrderOf).Select((shape, number) => new SearchedRoute(shape, number, GeneratedFile.NameOf(shape, names)))];
        _routes = Array.FindAll(all, static route => route.Shape.Table is null);
        SearchedRoute[] allowed = Array.FindAll(all, route => !omitted.Contains($"{route.Route}"));
        _wanted = [.. allowed.Intersect(_routes).Where(route => firstPasses.IsWanted(route.Route))];
        _order = new([.. allowed.Intersect(_routes)], [.. allowed.Except(_routes)], _catalog, Search)
        {
            MayContinue = runner.MayContinue,
            Stalled = () => firstPasses.Run(RequestRank.Account),
        };
        (_runner, _firstPasses, _proposals) = (runner, firstPasses, new StepProposals(_catalog));
        _delivery = new InputDelivery(runner, new InputChoices(_catalog));
    }

    /// <param name="files">The paths of the user's files, which serve as beginnings.</param>
    public void Run(IEnumerable<string> files)
    {
        Attempt[] kept =
        [
            .. from file in files.Select(static path => new RequestStep(path, Route: null))
               from exchange in _runner.Run(file)
               let attempt = new Attempt(file, exchange)
               where exchange.IsSuccess && !IsSentToLogin(attempt)
               select attempt,
        ];
        _delivery.OfUser.AddRange(kept.Select(static attempt => attempt.Exchange));
        _reachedByFiles.UnionWith(kept.Select(static attempt => attempt.Exchange.Route));
        _order.OfFiles.AddRange(kept);
        SearchedRoute[] own = Array.FindAll(_wanted, static route => !route.Shape.IsInPackage);
        _order.Reach(own.Where(static route => route.Writes), SearchOrder.MediumTurn);
        _firstPasses.Run(RequestRank.Account);

        // A GET may write too.
        _order.TryOnce(own.Where(static route => !route.Writes));
        if (own.Any(static route => route.Successes is []))
        {
            _firstPasses.LeaveUsedHost();
        }

        _order.Reach(own, SearchOrder.LongTurn);
        _order.TryOnce(_order.PartnersOf(own));

        // The rows of further branches give the remaining routes another chance.
        Array.ForEach(Array.FindAll(own, static route => route.Successes.Exists(InputDelivery.Writes)), FindBranches);
        _order.Reach(own, SearchOrder.LongTurn);
        _firstPasses.Run(RequestRank.Query);
        _order.Reach(_wanted.Except(own), SearchOrder.ShortTurn);
        _firstPasses.Run(RequestRank.Package);
    }

    /// <summary>Returns what has been found so far.</summary>
    public GeneratedRequests Result() => new()
    {
        Routes = [.. _routes.Select(static route => route.Route)],
        Reached = [.. from route in _routes where route.Successes is not [] || _reachedByFiles.Contains(route.Route) select route.Route],
        Files = [.. _routes.OrderBy(static route => (route.Shape.IsInPackage, !route.Writes)).SelectMany(FilesOf)],
        InPackages = [.. from route in _routes where route.Shape.IsInPackage select route.Route],
        Observed = [.. _firstPasses.Tests, .. _routes.SelectMany(ObserveBestAttempt)],
        Screened = _firstPasses.Screened,
        IsCutShort = _runner.IsCutShort,
        IsPaused = _runner.IsPaused || _firstPasses.IsHostDamaged,
        Pauses = _firstPasses.Pauses,
        IsHostDamaged = _firstPasses.IsHostDamaged,
        MissingInputs = [.. from route in _routes from name in _delivery.MissingOf(route) select (route.Route, name)],
        HasWorkingFile = _reachedByFiles.Count > 0,
        Current = _runner.Current,
    };

    // Registrations and logins come first, and a route that needs keys follows those that may create them. Routes with a
    // login follow each other, because a request without one discards the kept state.
    private static (bool, bool, bool, int, bool, int, int) OrderOf(RouteShape shape)
    {
        RouteInput[] inputs = [.. shape.Inputs.SelectMany(static input => input.WithDescendants())];
        int keys = inputs.Count(static input => input.Place == InputPlace.Path || (InputNames.IsKey(input) && !input.IsOptional));
        bool isEntrance = SearchedRoute.IsEntranceOf(shape);
        int stage = shape.Method switch { "POST" => keys == 0 ? 0 : 2, "GET" => keys == 0 ? 1 : 3, "DELETE" => 5, _ => 4 };
        bool registers = isEntrance && InputNames.Has(shape.Template, "regist|sign ?up");
        int length = registers ? 0 : shape.Template.Length;
        return (shape.Table is not null, !isEntrance, shape.IsInPackage, stage, shape.NeedsLogin, keys, length);
    }

    private static int CostAfter(Attempt attempt, Attempt? previous)
    {
        if (previous is null)
        {
            return 0;
        }

        // A refusal of the value that has just been changed may hide the errors of all other inputs.
        bool blamesChange = attempt.Blamed.Any(input => attempt.Step[input] != previous.Step[input]);
        return (attempt.Statements.Length - previous.Statements.Length) switch
        {
            < 0 => AfterSetback,
            0 when blamesChange => AfterSetback,
            _ => attempt.IsBetterThan(previous) ? AfterProgress : AfterNewRefusal,
        };
    }

    private IEnumerable<GeneratedFile> FilesOf(SearchedRoute route) =>
    [
        .. route.Successes.Select((one, index) => GeneratedFile.OfSuccess(LastStepOf(one), index)),
        .. route is { Successes: [], Best: { } best } && !_reachedByFiles.Contains(route.Route)
            ? [GeneratedFile.OfRefusal(best, awaitsLogin: (_runner.IsCutShort || _runner.IsPaused) && !route.HasTriedLogin)]
            : (GeneratedFile[])[],
        .. route is { Crash: { } crash, Shape.IsInPackage: false } ? [GeneratedFile.OfCrash(crash)] : (GeneratedFile[])[],
    ];

    private RequestStep LastStepOf(Attempt success) => _withRivals.GetValueOrDefault(success.Step.Name, success.Step);

    // A request that has merely changed nothing is a test too.
    private IEnumerable<ObservedTest> ObserveBestAttempt(SearchedRoute route) =>
        from file in FilesOf(route) where file is { Refusal: not null, IsTest: true } select _firstPasses.Observe(file, route.Best!.Step);

    private int Search(SearchedRoute route, int attempts)
    {
        var queue = new PriorityQueue<(RequestStep Step, Attempt? Previous, int Level), (int Cost, int Number)>();
        queue.Enqueue((OfferedValues.AddTo(_proposals.First(route), _catalog.Values), null, 0), default);
        HashSet<string> refusals = [];
        int before = _runner.Attempts, number = 0;
        while (_runner.Attempts < before + attempts && queue.TryDequeue(out var next, out _))
        {
            if (Try(next.Step) is not { } attempt)
            {
                continue;
            }

            if (attempt.Reaches)
            {
                bool isOfModel = route.Shape.Table is not null;
                Accept(isOfModel ? attempt : Periods.Exclusive(_delivery.Completed(Shrink(attempt), _proposals.First(route)), Try));
                break;
            }

            // The application may keep its data in memory. The key in the answer is useful all the same.
            if (attempt.IsAccepted && !attempt.MayBeRefusedForm && route is { Best: not { IsAccepted: true }, Shape.Method: "POST" })
            {
                _catalog.Add(new Attempt(attempt.Step with { Name = $"{attempt.Step.Name}_accepted" }, attempt.Exchange));
            }

            route.Best = attempt.IsBetterThan(route.Best) ? attempt : route.Best;
            if (attempts <= SearchOrder.ShortTurn && LacksRow(attempt))
            {
                break;
            }

            if (refusals.Add(attempt.Signature))
            {
                int level = next.Level + CostAfter(attempt, next.Previous);
                IEnumerable<(RequestStep, int)> grants = SessionKeys.GrantsAfter(attempt, _catalog).Select(static step => (step, 1));
                foreach ((RequestStep changed, int cost) in _proposals.After(attempt).Concat(grants))
                {
                    queue.Enqueue((changed, attempt, level), (level + cost, ++number));
                }
            }
        }

        return _runner.Attempts - before;
    }

    // Other values rarely help a request that has guessed a key in vain. It waits for a route that creates the row.
    private bool LacksRow(Attempt refused) =>
        refused.Step.GivenInputs().Any(input => InputNames.IsKey(input) && refused.Step[input].Source is null)
        && refused.Exchange.Calls.LastOrDefault(static call => TableNames.ReadsTable(call) || TableNames.WritesTable(call)) is { } last
        && (last.Writes ? last.IsError : (last.HasNoRows || last.AnswersNo) && !TableNames.ReadBy(last).Take(1).Any(_catalog.HasWriterOf));

    private Attempt? Try(RequestStep step)
    {
        // A value in the path can lead to another route.
        if (_runner.Run(step) is not [var exchange] || (exchange.IsSuccess && exchange.Route != step.Route!.Route))
        {
            return null;
        }

        Attempt attempt = _delivery.WithMissedInputs(new Attempt(step, exchange));
        if (IsSentToLogin(attempt))
        {
            int status = step.HasLogin ? Statuses.Forbidden : Statuses.Unauthorized;
            attempt = new Attempt(attempt.Step, attempt.Exchange with { Status = status });
        }

        bool hasInventedUser =
            step[step.Route!.Login].Text.StartsWith(GrantHeaders.User, StringComparison.Ordinal) || SessionKeys.AreGranted(step);
        step.Route.HasTriedLogin |= step.HasLogin;
        step.Route.Crash ??= attempt.Exchange.IsServerError && !hasInventedUser ? attempt : null;
        return attempt;
    }

    // A handler that checks the login itself redirects to a page that asks for a password. Such a page does so after a wrong one.
    private bool IsSentToLogin(Attempt attempt)
    {
        if (attempt is not { IsAccepted: true, Exchange.RedirectPath: { } path, HasEffect: false, Step.Route: not { IsEntrance: true } })
        {
            return false;
        }

        return _routes.Any(route => route.IsEntrance && path.Equals(route.FixedPath, StringComparison.OrdinalIgnoreCase));
    }

    private void Accept(Attempt success)
    {
        SearchedRoute route = success.Step.Route!;
        route.Successes.Add(success);
        _catalog.Add(success);
        if (route.Shape.Table is not null)
        {
            return;
        }

        if (route is { Successes: [_], Shape.IsInPackage: false } && _wanted.Contains(route))
        {
            _withRivals[success.Step.Name] = new SecondRequests(_runner, new InputChoices(_catalog), Try).After(success);
        }

        IEnumerable<string> loginTables = _routes.Where(static one => one.IsEntrance).SelectMany(static one => one.Successes)
            .SelectMany(static one => one.Exchange.Calls).SelectMany(TableNames.ReadBy).Distinct();
        _firstPasses.Add(GeneratedFile.OfSuccess(LastStepOf(success), route.Successes.Count - 1), LastStepOf(success), [.. loginTables]);
        _firstPasses.Run(RequestRank.Writes);
    }

    private Attempt Shrink(Attempt success)
    {
        Attempt shortest = success;
        foreach (RequestStep precondition in success.Step.Preconditions)
        {
            RequestStep shorter = shortest.Step with { Preconditions = [.. shortest.Step.Preconditions.Except([precondition])] };
            shortest = Try(shorter) is { Reaches: true } attempt ? attempt : shortest;
        }

        return shortest;
    }

    // Branches with a new statement come first. Others only lack one, such as the insert of a row that exists already.
    private void FindBranches(SearchedRoute route)
    {
        List<Attempt> others = [];
        bool HasRoom() => route.Successes.Count < SequencesPerRoute;
        foreach (RequestStep branch in _proposals.Branches(route.Successes[0]).TakeWhile(_ => HasRoom()))
        {
            if (Try(StepProposals.Renamed(branch)) is not { Reaches: true } attempt)
            {
                continue;
            }

            if (attempt.Statements.Except(route.Successes.SelectMany(static known => known.Statements)).Any())
            {
                Accept(attempt);
            }
            else
            {
                others.Add(attempt);
            }
        }

        bool IsNew(Attempt attempt) => !route.Successes.Exists(known => known.Statements.ToHashSet().SetEquals(attempt.Statements));
        if (HasRoom() && others.Find(IsNew) is { } shorter && Try(StepProposals.Renamed(shorter.Step)) is { Reaches: true } renamed)
        {
            Accept(renamed);
        }
    }
}
