namespace SimGraph.Hosting.Suites.Model;

/// <summary>How a run of tests has ended.</summary>
internal enum TestVerdict
{
    Passed,
    Skipped,

    /// <summary>The framework reports a failure, or the process has crashed.</summary>
    Failed,

    Hung,
    CollectionRace,

    /// <summary>A task has failed, and no code has observed its exception.</summary>
    UnobservedException,

    /// <summary>A task, thread, timer, socket or file outlives its test.</summary>
    Leak,

    /// <summary>The test needs something that the simulator does not have, such as a container or an outside host.</summary>
    NotSimulated,

    /// <summary>The test has failed with the error of an injected fault, which shows no defect.</summary>
    Excused,

    /// <summary>Two runs with the same seed differ, even in new processes.</summary>
    NotRepeatable,

    /// <summary>The test passes with a data race. Among runs, only a steered one with simultaneous copies has this verdict.</summary>
    DataRace,

    /// <summary>A request of the test has a wrong effect or answer under a fault.</summary>
    Request,

    /// <summary>A request of an <c>.http</c> file gets status 500 without any fault. That is a minor finding.</summary>
    ServerError,
}
