namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>An <c>iovec</c>: one buffer of a message.</summary>
internal unsafe struct IOVector
{
    public byte* Base;
    public nuint Count;
}
