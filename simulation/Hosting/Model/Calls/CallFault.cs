namespace SimGraph.Hosting.Model.Calls;

/// <summary>What can happen to a single call.</summary>
internal enum CallFault
{
    /// <summary>The connection is reset before the server receives the call.</summary>
    RequestLost,

    /// <summary>The server executes the call, and the connection is reset in place of the answer.</summary>
    AnswerLost,

    /// <summary>The server refuses the call and keeps the connection.</summary>
    TransientError,

    /// <summary>The server receives the call only when it is released.</summary>
    Hold,

    /// <summary>The broker delivers a message again, although its consumer has acknowledged it.</summary>
    Redelivery,
}
