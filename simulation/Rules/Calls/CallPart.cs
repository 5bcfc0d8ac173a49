namespace SimGraph.Rules.Calls;

/// <summary>The messages of a call. The delivery of a broker is a request, and its acknowledgement is the answer.</summary>
internal enum CallPart
{
    Request,
    Answer,

    /// <summary>The end of a request. The server has executed the rest, and commits when this arrives.</summary>
    Commit,
}
