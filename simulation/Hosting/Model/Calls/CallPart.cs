namespace SimGraph.Hosting.Model.Calls;

/// <summary>The two messages of a call. The delivery of a broker is a request, and its acknowledgement is the answer.</summary>
internal enum CallPart
{
    Request,
    Answer,
}
