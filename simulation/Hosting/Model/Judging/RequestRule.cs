namespace SimGraph.Hosting.Model.Judging;

/// <summary>The ways in which a request can fail a trial.</summary>
internal enum RequestRule
{
    HostStops,
    Hang,
    UnrelatedException,

    /// <summary>The request does not work again after the fault.</summary>
    NoRecovery,

    /// <summary>A failure leaves a part of the effect.</summary>
    Partial,

    /// <summary>A success changes rows more than once.</summary>
    Repeated,

    /// <summary>Another server receives a call more than once.</summary>
    Resent,

    /// <summary>A success lacks a part of its effect.</summary>
    Lost,

    /// <summary>The effect of overlapping requests equals no sequence of them.</summary>
    Overlap,

    /// <summary>Only their statuses equal no sequence.</summary>
    OverlapStatus,

    /// <summary>The status blames the client for a fault.</summary>
    WrongStatus,

    /// <summary>The request succeeds, but its test then sees wrong data.</summary>
    Ignored,

    /// <summary>A consumer applies the copy of a message too.</summary>
    Redelivered,
}
