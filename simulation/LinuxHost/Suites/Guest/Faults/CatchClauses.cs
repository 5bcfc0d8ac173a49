using System.Buffers.Binary;
using System.Reflection;
using System.Reflection.Emit;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Tells whether a method expects an exception, or only catches everything.</summary>
internal static class CatchClauses
{
    private const int TypeReferenceTable = 1;
    private const int TypeDefinitionTable = 2;

    /// <summary>Whether a catch or its filter names a type of the exception, as <c>when (e is ChannelClosedException)</c> does.</summary>
    public static bool NameTypeOf(Exception exception, MethodBase method)
    {
        if (method.GetMethodBody() is not { } body)
        {
            return false;
        }

        // The compiler wraps each async method in a catch of Exception.
        return body.ExceptionHandlingClauses.SelectMany(clause => TypesOf(clause, body, method.Module))
            .Any(type => type.IsSubclassOf(typeof(Exception)) && type.IsInstanceOfType(exception));
    }

    private static IEnumerable<Type> TypesOf(ExceptionHandlingClause clause, MethodBody body, Module module) => clause.Flags switch
    {
        ExceptionHandlingClauseOptions.Clause => [clause.CatchType!],
        ExceptionHandlingClauseOptions.Filter => TestedBy(body.GetILAsByteArray()![clause.FilterOffset..clause.HandlerOffset], module),
        _ => [],
    };

    // A filter tests each type with isinst, which is followed by the token of that type.
    private static IEnumerable<Type> TestedBy(byte[] filter, Module module) =>
        from offset in Enumerable.Range(0, Math.Max(0, filter.Length - sizeof(int)))
        where filter[offset] == OpCodes.Isinst.Value && filter[offset + sizeof(int)] is TypeReferenceTable or TypeDefinitionTable
        let type = Resolve(BinaryPrimitives.ReadInt32LittleEndian(filter.AsSpan(offset + 1)), module)
        where type is not null
        select type;

    private static Type? Resolve(int token, Module module)
    {
        try
        {
            return module.ResolveType(token);
        }
        catch (Exception unknown) when (unknown is ArgumentException or IOException or TypeLoadException)
        {
            // The byte was part of an operand, or the type is in an optional assembly that is missing.
            return null;
        }
    }
}
