// The differential suite: tests run these cases on the real runtime, hosted, and on SimGraph.Interception, and require the same output.
//
// To add a case, add a public static method to a class in this folder whose name ends with "Cases". The method returns void or Task, and
// may take the path of an empty folder. It prints only what Linux guarantees: no port, time or order that can vary, and nothing that
// depends on the user or on the machine's speed. It waits for events instead of sleeping, and releases everything that it creates.

using System.Reflection;

namespace SimGraph.HostedPrograms.Oracle;

internal static class CaseRunner
{
    public static IEnumerable<string> Names(string[] prefixes) => Select(prefixes).Select(NameOf);

    /// <summary>Runs the cases whose name, as in <c>TcpCases.Reset</c>, starts with one of the prefixes; all if there is none.</summary>
    public static async Task<int> RunAsync(string folder, string[] prefixes)
    {
        foreach (MethodInfo method in Select(prefixes))
        {
            Console.WriteLine($"== {NameOf(method)}");
            string own = Path.Join(folder, $"{method.MetadataToken}");
            object[] arguments = method.GetParameters().Length == 0 ? [] : [Directory.CreateDirectory(own).FullName];
            try
            {
                await (method.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null) as Task ?? Task.CompletedTask);
            }
            catch (Exception exception)
            {
                Console.WriteLine($"!! {exception}");
            }
        }

        return 0;
    }

    private static IEnumerable<MethodInfo> Select(string[] prefixes) => typeof(CaseRunner).Assembly.GetTypes()
        .Where(static type => type.Namespace == typeof(CaseRunner).Namespace && type.Name.EndsWith("Cases", StringComparison.Ordinal))
        .SelectMany(static type => type.GetMethods(BindingFlags.Public | BindingFlags.Static))
        .Where(method => prefixes.Length == 0 || prefixes.Any(prefix => NameOf(method).StartsWith(prefix, StringComparison.Ordinal)))
        .OrderBy(NameOf, StringComparer.Ordinal);

    private static string NameOf(MethodInfo method) => $"{method.DeclaringType!.Name}.{method.Name}";
}
