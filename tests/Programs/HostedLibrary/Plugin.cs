using System.Runtime.CompilerServices;

namespace SimGraph.HostedLibrary;

/// <summary>Shows when the module initializer runs.</summary>
public static class Plugin
{
    /// <summary>How often the module initializer has run.</summary>
    public static int Registrations { get; private set; }

    /// <summary>A method without code, in a module whose other methods check for its initialization.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    public static extern object Create();

    /// <summary>Gives the module a state machine, for the tests of its rewriting.</summary>
    public static async Task YieldAsync() => await Task.Yield();

    /// <summary>Has the name of a state machine's method, but is ordinary code.</summary>
    public static bool MoveNext() => false;

    [ModuleInitializer]
    internal static void Register() => Console.WriteLine($"module initializer {++Registrations}");
}
