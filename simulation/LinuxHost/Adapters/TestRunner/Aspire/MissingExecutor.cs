using System.Reflection;

namespace SimGraph.TestRunner.Aspire;

#pragma warning disable CA1852, CA1812 // DispatchProxy derives from this class.

/// <summary>Stands in for the client of Aspire's child process, which only the commands of resources still call.</summary>
internal class MissingExecutor : DispatchProxy
{
    private const string Reason = "it stops or starts a single Aspire resource. Leave it out with --filter";

    private Session? _session;

    public static object Create(Type executor, Session session)
    {
        var proxy = (MissingExecutor)Create(executor, typeof(MissingExecutor));
        proxy._session = session;
        return proxy;
    }

    protected override object Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        _session!.Lacks(Reason);
        throw new NotSupportedException($"The test cannot be simulated: {Reason}.");
    }
}
