using Mono.Cecil;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>Finds the middleware that surrounds a handler with a transaction in production, but not when a test calls it.</summary>
internal static class SkippedTransactions
{
    /// <summary>Returns the name of its class, or null. Call it unsimulated.</summary>
    /// <param name="program">The test assembly.</param>
    /// <param name="skipsPipeline">Whether the test also skips the pipeline of a mediator, and not only that of HTTP.</param>
    public static string? Find(string program, bool skipsPipeline) => OwnAssemblies.Of(program)
        .Select(name => Path.Join(Path.GetDirectoryName(program), $"{name}.dll")).Where(File.Exists)
        .Select(path => FindIn(path, skipsPipeline)).FirstOrDefault(static name => name is not null);

    private static string? FindIn(string path, bool skipsPipeline)
    {
        using ModuleDefinition module = ModuleDefinition.ReadModule(path);
        TypeDefinition? found = module.GetTypes()
            .FirstOrDefault(type => type.Methods.Any(method => HasNext(method, skipsPipeline) && BodiesOf(method).Any(BeginsTransaction)));
        return (found?.DeclaringType ?? found)?.Name.Split('`')[0];
    }

    // A stage receives the next one as a delegate, such as a RequestDelegate.
    private static bool HasNext(MethodDefinition method, bool skipsPipeline) =>
        method.Parameters is [{ ParameterType.Name: "HttpContext" }, { ParameterType.Name: "Func`1" }]
        || method.Parameters.Select(static one => one.ParameterType).Concat(method.DeclaringType.Fields.Select(static one => one.FieldType))
            .Any(type => type.Name.Contains("Delegate", StringComparison.Ordinal)
                && (skipsPipeline || type.Namespace.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal)));

    private static IEnumerable<MethodDefinition> BodiesOf(MethodDefinition method) => method.DeclaringType.NestedTypes
        .Where(nested => nested.Name.StartsWith($"<{method.Name}>", StringComparison.Ordinal))
        .SelectMany(static machine => machine.Methods).Prepend(method).Where(static one => one.HasBody);

    private static bool BeginsTransaction(MethodDefinition method) => method.Body.Instructions.Any(static one =>
        one.Operand is MethodReference { Name: "BeginTransaction" or "BeginTransactionAsync" }
            or MethodReference { DeclaringType.Name: "TransactionScope" });
}
