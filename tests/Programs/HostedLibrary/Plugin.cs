using System.Runtime.CompilerServices;

namespace SimGraph.HostedLibrary;

/// <summary>Shows when the module initializer runs.</summary>
public static class Plugin
{
    /// <summary>How often the module initializer has run.</summary>
    public static int Registrations { get; private set; }

    [ModuleInitializer]
    internal static void Register() => Console.WriteLine($"module initializer {++Registrations}");
}
