using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Interception.Programs;

namespace SimGraph.Simulation.Interception.Hosts;

/// <summary>MVC looks for controllers and pages in the entry assembly. In a run, that is the program which the tests start.</summary>
internal static class ApplicationName
{
    private static readonly ConditionalWeakTable<Assembly, string[]> ServicesOfTests = [];

    /// <summary>Returns the only program with controllers that an assembly uses, or else that assembly.</summary>
    public static Assembly ProgramOf(Assembly caller) => ServicesOfTests.GetValue(caller, ServicesOf) is [var only]
        ? AssemblyLoadContext.GetLoadContext(caller)!.LoadFromAssemblyName(new(only)) : caller;

    /// <exception cref="InvalidOperationException">The host has no name, and the tests use several programs with controllers.</exception>
    public static void Check(IServiceCollection services, Assembly tests)
    {
        bool isUnnamed = services.Where(static service => !service.IsKeyedService).Select(static service => service.ImplementationInstance)
            .OfType<IHostEnvironment>().Any(environment => environment.ApplicationName == tests.GetName().Name);
        if (isUnnamed && ServicesOfTests.GetValue(tests, ServicesOf) is [var first, _, ..] several)
        {
            throw new InvalidOperationException(
                $"{string.Join(" and ", several)} have controllers or pages. Say which one this host is, as in "
                + $"WebApplication.CreateBuilder(new WebApplicationOptions {{ ApplicationName = \"{first}\" }})");
        }
    }

    private static string[] ServicesOf(Assembly tests) =>
    [
        .. from name in tests.GetReferencedAssemblies()
           let used = ProgramContext.TryLoad(AssemblyLoadContext.GetLoadContext(tests)!, name)
           where used?.EntryPoint is not null && Array.Exists(used.GetReferencedAssemblies(), IsOfMvc)
           select name.Name,
    ];

    // Minimal APIs use only the attributes of MVC's core.
    private static bool IsOfMvc(AssemblyName name) => name.Name == "Microsoft.AspNetCore.Mvc";
}
