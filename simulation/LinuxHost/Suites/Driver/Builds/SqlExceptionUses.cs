using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Rules.Substitution;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>Finds the code that catches a <c>SqlException</c>, or tests for its type or its text.</summary>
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

        foreach (Instruction test in method.Body.Instructions.Where(one => Names(one.Operand) || IsErrorText(one, method)))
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
            IEnumerable<TypeDefinition> types = isOwn || module.GetTypeReferences().Any(Names) ? module.GetTypes() : [];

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

    // Short texts have other uses. So "unique index" counts only in a search, and "UNIQUE" only if the method also examines an exception.
    private static bool IsErrorText(Instruction load, MethodDefinition method)
    {
        if (load.Operand is not string text || !SqlErrorTexts.IsOnlyOfSqlServer(text))
        {
            return false;
        }

        bool isPhrase = text.Split(' ') is [_, _, _, _, ..];
        bool isSearched = CallsIn(method.Body.Instructions.SkipWhile(one => one != load)).FirstOrDefault()?.Name
            is "Contains" or "StartsWith" or "EndsWith" or "IndexOf" or "IsMatch" or "Match" or "Equals" or "op_Equality" or "GetProperty";
        bool examinesException = CallsIn(method.Body.Instructions)
            .Any(static call => call is { DeclaringType.FullName: "System.Exception", Name: not ".ctor" });
        return isPhrase || (isSearched && (examinesException || text.Contains(' ')));

        static IEnumerable<MethodReference> CallsIn(IEnumerable<Instruction> code) =>
            code.Select(static one => one.Operand).OfType<MethodReference>();
    }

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
