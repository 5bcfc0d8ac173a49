using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Requests.Substitution;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Finds the code that catches or tests for a <c>SqlException</c>, also as in <c>Handle&lt;SqlException&gt;()</c>.</summary>
internal static class SqlExceptionUses
{
    /// <summary>Searches the program's own assemblies, and the types of packages that derive from a class about that exception.</summary>
    public static SqlExceptionUse[] In(string program)
    {
        var own = new OwnAssemblies();
        string[] files = Directory.GetFiles(Path.GetDirectoryName(program)!, "*.dll");
        return [.. files.Order(StringComparer.Ordinal).SelectMany(file => In(file, own.Contains(file))).Distinct()];
    }

    public static IEnumerable<SqlExceptionUse> In(MethodDefinition method)
    {
        foreach (ExceptionHandler clause in method.Body.ExceptionHandlers.Where(static clause => Names(clause.CatchType)))
        {
            yield return UseAt(clause.HandlerStart, method, clause);
        }

        foreach (Instruction test in method.Body.Instructions.Where(static one => Names(one.Operand)))
        {
            // The innermost clause comes first.
            yield return UseAt(test, method, method.Body.ExceptionHandlers.FirstOrDefault(clause => Contains(clause, test.Offset)));
        }

        static bool Contains(ExceptionHandler clause, int offset) =>
            offset >= (clause.FilterStart ?? clause.HandlerStart).Offset && offset < (clause.HandlerEnd?.Offset ?? int.MaxValue);
    }

    private static SqlExceptionUse[] In(string file, bool isOwn)
    {
        var reading = new ReaderParameters
        {
            SymbolReaderProvider = isOwn ? new DefaultSymbolReaderProvider(throwIfNoSymbol: false) : null,
            ThrowIfSymbolsAreNotMatching = false,
        };
        try
        {
            using ModuleDefinition module = ModuleDefinition.ReadModule(file, reading);
            IEnumerable<TypeDefinition> types = module.GetTypeReferences().Any(Names) ? module.GetTypes() : [];

            // EntityFramework.Exceptions converts the errors in a class that derives from ExceptionProcessorInterceptor<SqlException>.
            return
            [
                .. types.Where(static type => Names(type.BaseType)).Select(static type => new SqlExceptionUse(type.Name)),
                .. (isOwn ? types : []).SelectMany(static type => type.Methods).Where(static method => method.HasBody).SelectMany(In),
            ];
        }
        catch (BadImageFormatException)
        {
            // A native library.
            return [];
        }
    }

    private static bool Names(object? operand) => operand switch
    {
        IGenericInstance generic => generic.GenericArguments.Any(Names),
        TypeReference type => type.FullName == "Microsoft.Data.SqlClient.SqlException",
        _ => false,
    };

    private static SqlExceptionUse UseAt(Instruction use, MethodDefinition method, ExceptionHandler? clause)
    {
        SequencePoint[] points = [.. method.DebugInformation.SequencePoints.Where(static point => !point.IsHidden)];
        if (points is [])
        {
            return new SqlExceptionUse($"{method.DeclaringType.Name}.{method.Name}");
        }

        SequencePoint own = points.LastOrDefault(point => point.Offset <= use.Offset, points[0]);
        string file = own.Document.Url.Split('/', '\\')[^1];
        SequencePoint[] tried =
            Array.FindAll(points, point => point.Offset >= clause?.TryStart.Offset && point.Offset < clause.TryEnd.Offset);
        var found = new SqlExceptionUse($"{file}:{own.StartLine}");
        return tried is [] ? found
            : found with { File = file, Lines = (tried.Min(static point => point.StartLine), tried.Max(static point => point.EndLine)) };
    }
}
