using System.Reflection;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Recognizes the guest's own frames on the stack of a program.</summary>
internal static class GuestModules
{
    /// <summary>Whether it is one of the assemblies that have an entry point for runs.</summary>
    public static bool Contains(Module? module) => module?.ScopeName is "SimGraph.Hosting.dll" or "SimGraph.Hosting.Suites.dll";
}
