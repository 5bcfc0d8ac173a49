namespace SimGraph.Rules.Coverage;

/// <summary>
/// The reasons why a request gets fewer trials or comparisons. The gaps of calls and rows are declared beside their code.
/// </summary>
internal static class RequestGaps
{
    public const string UseSimulator = "Run simgraph test --faults.";

    private const string UseHttp = "If no checked route calls it, add a test that reaches it through HTTP, or as a service of a new scope.";
    private const string Assert = "Check it in the test, after the request.";

    public static CoverageGap Unfinished => new(
        GapKind.Unfinished, "The search has ended before all trials.", "Let it finish, with a longer --time or --cpu-time if it has one.");

    public static CoverageGap NoSuccess =>
        NotTried("No request of a passing test has succeeded.", "Add a test of its successful case, or let the existing one pass.");

    public static CoverageGap NoEffect => NotTried(
        "Its generated request succeeds, but changes nothing.",
        "Move its .http file into the folder of the project, and correct it if the route should write.");

    public static CoverageGap NoCalls => NotTried(
        "Its requests make no call that can get a fault.",
        "If a fake replaces its database or another server, use the real one.");

    public static CoverageGap Stream =>
        NotTried("A stream cannot be sent again.", "Run the service from a Compose file, with simgraph host.");

    public static CoverageGap TransactionOfTest => NotTried(
        "The request runs in a transaction of the test, and so commits nothing.", "Let the test clean up without a transaction.");

    public static CoverageGap SharedContext => NotTried(
        "All requests share one DbContext, whose tracked entities cannot be restored.", "Register it with AddDbContext.");

    public static CoverageGap Direct => NotTried(
        "A method that a test calls directly gets no overlap and no retry, and its new rows are only counted.", UseHttp);

    public static CoverageGap Loop => NotTried("The method repeats its first call, which looks like a loop of the test.", UseHttp);

    public static CoverageGap Concurrent =>
        NotTried("The test runs several methods at once, whose changes cannot be separated.", "Add a test that calls the method alone.");

    public static CoverageGap NotInjected => NotTried(
        "A call got no fault, because it does not occur in every execution.", "Remove what varies from the test, such as a random input.");

    public static CoverageGap StateNotReached => NotTried(
        "A further state, such as the last item in stock, was found but could not be reached again for its trials.",
        "Add a test that begins in that state.");

    public static CoverageGap LimitInMemory => NotTried(
        "Its last success is not tried, because something in the memory of the host refuses its repetitions first.",
        "Switch off rate limits in the test.");

    public static CoverageGap StartNotRepeated => NotTried(
        "Two starts do not overlap, because a further host of the test's factory does not insert the same rows into the same database.",
        "Let all hosts of the fixture share one database, which none of them resets.");

    public static CoverageGap Unconfirmed => NotTried(
        "Some trials fail only after earlier ones, so not all of them were repeated alone.",
        "Look for state that a failure leaves in memory.");

    public static CoverageGap NoSimultaneousCopies => NotTried(
        "It is not checked for data races, because none of its simultaneous copies succeeded, or they shared one DbContext.",
        "Let the test create its own data, and register the context with AddDbContext.");

    public static CoverageGap NotRepeatable => new(
        GapKind.NotCompared,
        "No effect is compared, because the answer depends on state outside the rows, which is not restored.",
        "Switch off rate limits and caches in the test, or check the route with simgraph host.");

    public static CoverageGap UnknownRows => new(
        GapKind.NotCompared, "The rows of some trials could not be read.", "Look for a transaction or a lock that a failure leaves open.");

    public static CoverageGap NoFactory => NoNewHost("no WebApplicationFactory has started its host", "Start the application with one.");

    public static CoverageGap StartChangesData => NoNewHost(
        "a new host of the test's factory changes or replaces the database", "Create and fill the database outside the start of the host.");

    public static CoverageGap NewHostFails => NewHost("does not start");

    public static CoverageGap RepetitionRefused(int status) =>
        NoNewHost($"a repetition of the request gets status {status}", "Switch off rate limits and caches in the test.");

    /// <param name="problem">Continues "a new host".</param>
    public static CoverageGap NewHost(string problem) => NoNewHost(
        $"a new host of the test's factory {problem}",
        "Let the fixture create what hosts must share, such as tables and signing keys, outside the start of the host.");

    /// <param name="trial">The title of a kind of trial.</param>
    public static CoverageGap Unsupported(string trial) =>
        NotTried($"The trial '{trial}' is possible only in the simulator.", UseSimulator);

    public static CoverageGap MissingInputs(IEnumerable<string> names) => NotTried(
        $"Its handler never received a value for {string.Join(", ", names)}.",
        "Add that to its generated .http file, and move the file into the folder of the project.");

    public static CoverageGap ReturnedMessage(string call) => new(
        GapKind.NotCompared,
        $"The message of '{call}' reaches no queue, so its loss or repetition is not seen.",
        "Bind a queue for it in the test, as its consumer would.");

    public static CoverageGap StaticState(string field) =>
        NoNewHost($"a new host would share the static field {field}", "Keep that state in a singleton service.");

    public static CoverageGap CacheNotChecked => NotTried(
        "Its answer is cached, but could not be compared with a fresh one after a change.",
        "Add a test that reads, changes the data, and reads again, with a factory that can start a second host.");

    public static CoverageGap RunFailed(string test, string message) => NotTried(
        $"A run of {test} has ended before its trials: {message.Split('\n')[0]}",
        "Let the test pass alone, and without a short time limit.");

    public static CoverageGap OtherRequest(string test) =>
        NotTried($"In a run of its own, the request of {test} has another answer or other calls.", "Let the test create its own data.");

    public static CoverageGap TestFailsAfterWait(string test) => new(
        GapKind.NotCompared,
        $"An ignored failure cannot be judged, because {test} fails whenever its request takes some seconds.",
        "Let the test's assertions tolerate a slow request.");

    public static CoverageGap UncertainKeys(string pattern) =>
        new(GapKind.NotCompared, $"The keys {pattern} are not compared, because they may only be a cache or a limit.", Assert);

    public static CoverageGap Varies(string name) =>
        new(GapKind.NotCompared, $"{name} is not compared, because its changes vary even without a fault.", Assert);

    public static CoverageGap ChangesWhenIdle(string name) => new(
        GapKind.NotCompared, $"{name} is not compared, because the idle host changes it too.",
        "Switch that background work off in the test.");

    private static CoverageGap NotTried(string reason, string remedy) => new(GapKind.NotTried, reason, remedy);

    private static CoverageGap NoNewHost(string reason, string remedy) =>
        NotTried($"Restarts, crashes and a second replica are not tried, because {reason}.", remedy) with { ConcernsHosts = true };
}
