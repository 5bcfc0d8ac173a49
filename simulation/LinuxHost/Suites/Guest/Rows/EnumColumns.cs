using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Mono.Cecil;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Rows;

// OnModelCreating is not read, so a column that is renamed there keeps its numbers, and a converter to other numbers is not applied.

/// <summary>
/// Names the numbers of a column that stores an enum, so that a report says <c>Status Open → Paid</c>. It reads the metadata of the
/// user's own assemblies, and runs none of their code. Only the output uses the names.
/// </summary>
/// <remarks>
/// The class of the table <c>order_lines</c> is the type of a <c>DbSet</c> named <c>OrderLines</c>, has that name in a <c>[Table]</c>, or
/// is named <c>OrderLine</c>. Its property is found likewise. If no class has the column <c>status</c>, an enum <c>OrderLineStatus</c>
/// counts. A number remains if the candidates disagree.
/// </remarks>
internal sealed partial class EnumColumns
{
    private const int AncestorsMax = 16;

    private static readonly ConcurrentDictionary<string, EnumColumns> ByProgram = new(StringComparer.Ordinal);

    private readonly ILookup<string, TypeDefinition> _byFullName, _byTable;
    private readonly ConcurrentDictionary<(string Table, string Column), ILookup<string, string>?> _members = new();

    /// <param name="assemblies">The paths of the user's own assemblies.</param>
    public EnumColumns(IEnumerable<string> assemblies)
    {
        TypeDefinition[] types = [.. assemblies.SelectMany(TypesIn).Where(static type => !type.Name.StartsWith('<'))];
        _byFullName = types.ToLookup(static type => type.FullName, StringComparer.Ordinal);
        IEnumerable<(string Table, TypeDefinition Type)> sets =
            from property in types.SelectMany(static type => type.Properties)
            let set = property.PropertyType as GenericInstanceType
            where set?.Name == "DbSet`1"
            from type in _byFullName[set.GenericArguments[0].FullName]
            select (property.Name, type);
        _byTable = types.Select(static type => (Table: TableOf(type), Type: type)).Concat(sets)
            .ToLookup(static one => Singular(one.Table), static one => one.Type, StringComparer.Ordinal);
    }

    [GeneratedRegex("(?<=.)(?:Entity|Row|Record|Model)$")]
    private static partial Regex Suffix { get; }

    [GeneratedRegex("(?:ies|y|(?<=s|x|ch|sh)es?|(?<!s)s)$")]
    private static partial Regex Ending { get; }

    /// <summary>Call it inside <c>Caller.Unsimulated</c>. The assemblies are read once, and only if a column has an integer.</summary>
    public static List<RowChange> AddNames(List<RowChange> rows, string program) => rows.ConvertAll(row =>
        row.Columns.Any(MayBeEnum) ? ByProgram.GetOrAdd(program, static path => new EnumColumns(OwnFiles(path))).AddNames(row) : row);

    public RowChange AddNames(RowChange row) => row with { Columns = [.. row.Columns.Select(column => AddNames(row.Table, column))] };

    private static IEnumerable<string> OwnFiles(string program) =>
        OwnAssemblies.Of(program).Select(name => Path.Join(Path.GetDirectoryName(program), $"{name}.dll"));

    private static IEnumerable<TypeDefinition> TypesIn(string path)
    {
        try
        {
            return ModuleDefinition.ReadModule(new MemoryStream(File.ReadAllBytes(path))).GetTypes();
        }
        catch (Exception failure) when (failure is BadImageFormatException or IOException)
        {
            return [];
        }
    }

    private static bool MayBeEnum(ColumnChange column) =>
        column is { IsSerial: false, References: null } && int.TryParse(column.New ?? column.Old, CultureInfo.InvariantCulture, out _);

    private static string TableOf(TypeDefinition type) => NameIn(type, "TableAttribute") ?? Suffix.Replace(type.Name, string.Empty);

    private static string Plain(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    // Both Category and categories become "categor".
    private static string Singular(string table) => Ending.Replace(Plain(table[(table.LastIndexOf('.') + 1)..]), string.Empty);

    // The bytes begin with a prolog and the length of the first argument. Decoding all arguments would need the attribute's assembly.
    private static string? NameIn(ICustomAttributeProvider member, string attribute)
    {
        CustomAttribute? found = member.CustomAttributes.FirstOrDefault(one => one.AttributeType.Name == attribute);
        return found is { Constructor.Parameters: [{ ParameterType.Name: "String" }, ..] }
            && found.GetBlob() is [1, 0, < 128 and var length, .. var rest]
            ? Encoding.UTF8.GetString(rest, 0, length) : null;
    }

    private ColumnChange AddNames(string table, ColumnChange column)
    {
        if (!MayBeEnum(column) || _members.GetOrAdd((table, column.Name), place => MembersOf(place.Table, place.Column)) is not { } members)
        {
            return column;
        }

        return column with { OldName = NameOf(column.Old), NewName = NameOf(column.New) };

        string? NameOf(string? number) => members[number ?? string.Empty].ToArray() is [var only] ? only : null;
    }

    /// <summary>Returns the names of the column's enum by their numbers.</summary>
    private ILookup<string, string>? MembersOf(string table, string column)
    {
        string[] candidates =
        [
            .. from property in _byTable[Singular(table)].SelectMany(PropertiesOf)
               where Plain(NameIn(property, "ColumnAttribute") ?? property.Name) == Plain(column)
               let type = property.PropertyType is GenericInstanceType { Name: "Nullable`1" } nullable
                   ? nullable.GenericArguments[0] : property.PropertyType
               select type.FullName,
        ];
        IEnumerable<TypeDefinition> types = candidates.Distinct().ToArray() switch
        {
            [] => _byFullName.SelectMany(static same => same).Where(type => type.IsEnum && IsNamedAfter(type, table, column)),
            [var only] => _byFullName[only],
            _ => [],
        };
        return types.ToArray() is not [{ IsEnum: true } found] ? null : found.Fields.Where(static field => field.HasConstant)
            .ToLookup(static field => Convert.ToString(field.Constant, CultureInfo.InvariantCulture)!, static field => field.Name);
    }

    private static bool IsNamedAfter(TypeDefinition type, string table, string column)
    {
        string name = Plain(type.Name), end = Plain(column);
        return name.EndsWith(end, StringComparison.Ordinal) && Singular(name[..^end.Length]) == Singular(table);
    }

    private IEnumerable<PropertyDefinition> PropertiesOf(TypeDefinition type)
    {
        List<PropertyDefinition> properties = [];
        TypeDefinition? next = type;
        for (int depth = 0; next is not null && depth < AncestorsMax; depth++)
        {
            properties.AddRange(next.Properties);
            next = next.BaseType is { } parent ? _byFullName[parent.GetElementType().FullName].FirstOrDefault() : null;
        }

        return properties;
    }
}
