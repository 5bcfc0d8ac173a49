using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Lets the framework read the errno of a simulated call.</summary>
internal static class ErrnoHandlers
{
    public static int GetErrNo(ref bool real)
    {
        int error = Caller.Error;
        Caller.Error = 0;
        real = error == 0;
        return error;
    }

    public static void SetErrNo(int error, ref bool real)
    {
        Caller.Error = 0;
        real = true;
    }
}
