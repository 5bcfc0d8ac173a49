using System.Reflection;

namespace SimGraph.WebRunner;

/// <summary>Implements an interface with one function, which receives each call.</summary>
#pragma warning disable CA1852 // DispatchProxy derives a class from it.
internal class InterfaceProxy : DispatchProxy
#pragma warning restore CA1852
{
    private Func<MethodInfo, object?[], object?> _handle = null!;

    public static object Of(Type contract, Func<MethodInfo, object?[], object?> handle)
    {
        var proxy = (InterfaceProxy)Create(contract, typeof(InterfaceProxy));
        proxy._handle = handle;
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _handle(targetMethod!, args ?? []);
}
