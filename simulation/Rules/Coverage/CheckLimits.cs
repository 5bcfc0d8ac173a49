// Every list and every wait of a check is bounded. If reaching a bound skips work, a pass must say so, and therefore such a bound is no
// plain constant: it stands here, with its gap. CheckLimitTests exceeds each one, and refuses a new constant that is neither here nor
// explained in tests/SimGraph.Tests/Layers/limits.txt.
//
// The texts are literals, because the threads of hosted programs read these properties. Formatting a number there would use the program's
// array pool and culture, and so change its run.

namespace SimGraph.Rules.Coverage;

/// <summary>The limits beyond which checks skip work.</summary>
internal static class CheckLimits
{
    private const string SmallerTest = "Add a smaller test of the same code.";
    private const string FewerTests = "Select fewer tests with --filter, so that the other routes get their turn.";
    private const string SmallerLimit = "Configure a smaller limit in the tests.";
    private const string AssertInTest = "Check the rest in the test.";
    private const string RepairRaces = "Repair or accept the reported races first.";

    public static CheckLimit Partners => new(4, "It overlaps with only 4 of the other routes that write its tables.", FewerTests);

    public static CheckLimit CachePartners =>
        new(2, "Its cached answer is checked against only 2 of the routes that change its data.", FewerTests);

    public static CheckLimit PartnerBodyBytes => new(
        64 << 10,
        "It does not overlap with a route that writes its tables, because that request has a body above 64 KiB.",
        "Add a test that sends the other route a smaller body.");

    public static CheckLimit LoopRounds => new(
        3, "It repeats a call, and only the first 3 repetitions get faults.", "If a later one differs, add a test that begins with it.");

    public static CheckLimit Orders =>
        new(200, "Its calls have more than 200 further orders that may differ, and only those 200 are tried.", SmallerTest);

    public static CheckLimit OrdersOfHosts =>
        new(16, "Only 16 orders with two switches are tried on two hosts.", "Make its writes in one transaction.");

    public static CheckLimit StartOverlaps =>
        new(12, "A second host overlaps with only 12 calls of the start.", "Insert the initial rows under one lock.");

    public static CheckLimit CopiedRows =>
        new(1_000, "A query has a LIMIT above 1,000, so no trial has more rows than that.", SmallerLimit);

    public static CheckLimit WaitingJobs =>
        new(200, "Its worker takes more than 200 rows at once, so no trial gives it more than it can take.", SmallerLimit);

    public static CheckLimit AnswerBytes => new(256 << 10, "Only the first 256 KiB of its answer are compared.", AssertInTest);

    public static CheckLimit GraphObjects => new(
        2_000, "Of an argument, a result or a row in memory, only 2,000 objects are copied and compared.", AssertInTest);

    public static CheckLimit GraphDepth =>
        new(32, "Arguments, results and rows in memory are copied and compared only 32 levels deep.", AssertInTest);

    public static CheckLimit ResolvedServices =>
        new(256, "Tests have resolved more than 256 services, so the calls of some get no faults.", SmallerTest);

    public static CheckLimit IdleCalls => new(
        300,
        "An idle host made 300 calls in less than a minute, so trials may not wait for its slower background work.",
        "Let its workers poll less often in the tests, or start fewer, as with Hangfire's QueuePollInterval and WorkerCount.");

    public static CheckLimit OpenConnections =>
        new(256, "Leaks of connections are not seen while 256 are open.", "Close the connections that the test opens.");

    public static CheckLimit PreparedStatements => new(
        4_096,
        "A connection has prepared more than 4,096 statements. The text of some is forgotten, so their calls get fewer trials.",
        "Let the client prepare fewer statements in the tests.");

    public static CheckLimit ConfirmedRaces =>
        new(16, "A data race of its simultaneous copies is not reported, because 16 others were found first.", RepairRaces);

    public static CheckLimit MissedMeetings => new(
        100, "Simultaneous copies of a request took different paths at 100 writes, and were not kept in step after that.", SmallerTest);

    public static CheckLimit HeldAccesses => new(
        8, "Background work meets a request at no more than 8 accesses to shared memory, so its other races may be missed.", SmallerTest);

    public static CheckLimit BackgroundSteps => new(
        5_000,
        "After simultaneous copies, background work ran for only 5,000 steps, so the races of later timers may be missed.",
        "Let workers poll less often in the tests.");

    public static CheckLimit SharedLocations => new(
        50_000, "Background work is checked for races with only the first 50,000 memory locations of a request.", SmallerTest);

    public static CheckLimit ListedCalls =>
        new(2_000, "Only the first 2,000 calls between services get faults that are aimed at them.", "Use a shorter workload.");

    public static CheckLimit ListedTraffic => new(
        64 << 20, "Calls over HTTP/2 and TLS get aimed faults only in the first 64 MiB of traffic.", "Use a shorter workload.");

    public static CheckLimit Races => new(200, "A run has more than 200 data races, and the others are not reported.", RepairRaces);

    public static CheckLimit ReversedRaces =>
        new(16, "A test has more than 16 data races, and the others are not tried in their opposite order.", RepairRaces);

    public static CheckLimit ArrayElements =>
        new(1_024, "Threads or tasks share a large array, and only 1,024 of its elements are checked for data races.", SmallerTest);

    public static CheckLimit ArrayRanges =>
        new(64, "Threads or tasks pass many parts of an array to .NET, and only the last 64 are checked for data races.", SmallerTest);

    public static CheckLimit StructBytes =>
        new(256, "If a struct is stored as a whole, only its first 256 bytes are checked for data races.", "Store it field by field.");

    public static CheckLimit Locations => new(
        500_000, "The race detector starts again after 500,000 memory locations, and misses races with earlier accesses.", SmallerTest);

    public static CheckLimit ConcurrentReads => new(
        8, "A write races with a read that is not reported, because only the last 8 concurrent reads are kept.", SmallerTest);

    public static CheckLimit UnorderedTasks =>
        new(256, "A run has more than 256 unordered threads and tasks, so races with the earliest may be missed.", SmallerTest);

    public static CheckLimit HeldLocks => new(16, "The order of locks is not checked while a thread holds more than 16.", SmallerTest);

    public static CheckLimit LockPairs => new(10_000, "The order of only the first 10,000 pairs of locks is checked.", SmallerTest);

    public static CheckLimit CollectionViews =>
        new(32, "A collection behind more than 32 LINQ operators or views is not checked for data races.", SmallerTest);

    /// <summary>With the labels of the switch points, all string literals of a module must fit into 16 MB.</summary>
    public static CheckLimit SiteCharacters => new(
        3_000_000,
        "An assembly is so large that the names of its accesses exceed 3,000,000 characters. Races in its last classes are not reported.",
        "Move generated code into an assembly of its own.");

    public static CheckLimit Owners =>
        new(512, "More than 512 objects have started work, so the stops of some are not checked.", SmallerTest);

    public static CheckLimit OpenStops =>
        new(1_000, "After 1,000 stops that have left work behind, further stops are not checked.", "Repair the reported stops first.");

    public static CheckLimit LivingWork =>
        new(4_096, "While 4,096 tasks are running, further ones are not checked at the stop of their owner.", SmallerTest);

    public static CheckLimit ThreadsAndTimers =>
        new(2_000, "Only the first 2,000 threads, timers, sockets and files of a run are checked for leaks.", SmallerTest);

    public static CheckLimit LateActions =>
        new(200, "Only the first 200 actions after a stop are examined for work that has outlived it.", SmallerTest);

    public static CheckLimit EarlyStops => new(24, "The objects of a test are stopped early at only 24 moments.", SmallerTest);

    public static CheckLimit WaitsOfOwner => new(12, "An object is stopped early at only the first 12 waits of its work.", SmallerTest);

    public static CheckLimit StopArguments => new(
        100,
        "An object is not stopped early, because an argument of its stop has more than 100 values, a delegate or a disposable object.",
        "Add a test that stops it with plain values.");

    public static CheckLimit FailedTasks =>
        new(10_000, "A test with more than 10,000 failed tasks is not checked for unobserved exceptions.", SmallerTest);

    /// <summary>Fits the remedy of a gap to a project that has only generated requests.</summary>
    public static CoverageGap WithoutTests(CoverageGap gap) => gap.Remedy != FewerTests ? gap
        : gap with { Remedy = "Select fewer of the generated .http files with --filter, so that the other routes get their turn." };
}
