// One failed call can end a background worker for good, while each request still gets 202. So a worker is judged by its work: after a
// request that has succeeded in spite of a fault, one more request must cause its usual writes. Asking each type of worker for its state
// would never be complete, and would miss one that runs but always fails. Reporting each exception of a background task would blame the
// many sound workers that catch it and try again.

namespace SimGraph.Rules.Trials;

/// <summary>The request without faults that follows a trial. It shows what the trial has left in memory or in a cache.</summary>
internal enum FurtherRequest
{
    None,

    /// <summary>
    /// A copy of the request, sent with the rows that the trial has left. It must cause the usual work, which a job that fails forever
    /// would block.
    /// </summary>
    InSequence,

    /// <summary>The same with restored rows, because a second copy would be refused, or would have nothing to do.</summary>
    AfterRestore,

    /// <summary>The request again, which must answer as a host with empty caches does.</summary>
    RequestReads,

    /// <summary>The same for the partner.</summary>
    PartnerReads,
}
