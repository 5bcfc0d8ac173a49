using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Text;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Writes a plan as the C# expression that creates it, omitting default values.</summary>
internal sealed class PlanCode(TypeNames types)
{
    private const int IndentSize = 4;

    /// <summary>Null for a plan whose secrets are concealed already.</summary>
    public SecretValues? Secrets { get; init; }

    /// <summary>Returns an expression whose continuation lines are indented by at least <paramref name="indent"/>.</summary>
    public string Write(object? value, int indent, string name = "")
    {
        switch (value)
        {
            case null:
                return "null";
            case bool flag:
                return flag ? "true" : "false";
            case string text:
                return $"\"{Escape(Secrets?.HideIn(name, text) ?? text)}\"";
            case TimeSpan time:
                return Time(time);
            case char letter:
                return $"'{Escape($"{letter}")}'";
            case Enum member:
                return Member(member);
            case ulong number:
                return string.Create(CultureInfo.InvariantCulture, $"{number}UL");
            case long number:
                return string.Create(CultureInfo.InvariantCulture, $"{number}L");
            case float number:
                return string.Create(CultureInfo.InvariantCulture, $"{number}F");
            case decimal number:
                return string.Create(CultureInfo.InvariantCulture, $"{number}M");
            case IFormattable number:
                return number.ToString(null, CultureInfo.InvariantCulture);
            case IList list:
                return List(PlanLists.ItemsOf(list)!, indent, name);
            default:
                return Record(value, indent);
        }
    }

    private string Record(object record, int indent)
    {
        Type type = record.GetType();
        return PlanRecords.IsMadeByInitializer(type) ? WithInitializer(record, PlanRecords.DefaultOf(type), indent)
            : WithArguments(record, indent);
    }

    private string WithInitializer(object record, object? plain, int indent)
    {
        string margin = new(' ', indent + IndentSize);
        var text = new StringBuilder();
        foreach (PropertyInfo property in PlanRecords.PropertiesOf(record.GetType()))
        {
            object? value = property.GetValue(record);
            object? usual = plain is null ? null : property.GetValue(plain);
            if (plain is null || !AreSame(value, usual))
            {
                string code = Write(value, indent + IndentSize, property.Name);
                text.Append(
                    CultureInfo.InvariantCulture, $"{margin}{property.Name} ={(code.StartsWith('\n') ? string.Empty : " ")}{code},\n");
            }
        }

        string end = new(' ', indent);
        string name = types.NameOf(record.GetType());
        return text.Length == 0 ? $"new {name}()" : $"new {name}\n{end}{{\n{text}{end}}}";
    }

    private string WithArguments(object record, int indent)
    {
        ConstructorInfo constructor = record.GetType().GetConstructors().MaxBy(static candidate => candidate.GetParameters().Length)!;
        string[] names = [.. constructor.GetParameters().Select(static parameter => parameter.Name!)];
        object?[] values = [.. names.Select(name => record.GetType().GetProperty(name)!.GetValue(record))];
        string arguments = string.Join(", ", values.Zip(names, (value, name) => Write(value, indent, name)));
        object plain = constructor.Invoke(values);
        string[] others =
        [
            .. PlanRecords.PropertiesOf(record.GetType())
                .Where(property => !names.Contains(property.Name) && !AreSame(property.GetValue(record), property.GetValue(plain)))
                .Select(property => $"{property.Name} = {Write(property.GetValue(record), indent, property.Name)}"),
        ];
        string initializer = others.Length == 0 ? string.Empty : $" {{ {string.Join(", ", others)} }}";
        return $"new {types.NameOf(record.GetType())}({arguments}){initializer}".Replace(" \n", "\n", StringComparison.Ordinal);
    }

    private static bool AreSame(object? value, object? usual) =>
        Equals(value, usual) || (PlanLists.ItemsOf(value) is { Count: 0 } && PlanLists.ItemsOf(usual) is { Count: 0 });

    private string List(IList items, int indent, string name)
    {
        if (items.Count == 0)
        {
            return "[]";
        }

        string margin = new(' ', indent + IndentSize);
        string end = new(' ', indent);
        bool isScript = items.Count > 2 && items.OfType<string>().Count(static line => line.Contains(' ')) > items.Count / 2;
        return isScript || (items[0] is { } first && PlanRecords.IsRecord(first.GetType()))
            ? $"\n{end}[\n{string.Concat(Codes(indent + IndentSize).Select(code => $"{margin}{code},\n"))}{end}]"
            : $"[{string.Join(", ", Codes(indent))}]";

        IEnumerable<string> Codes(int depth) => items.Cast<object?>().Select(item => Write(item, depth, name));
    }

    private string Member(Enum member)
    {
        string type = types.NameOf(member.GetType());

        // Several flags, or a number without a name.
        return Enum.IsDefined(member.GetType(), member) ? $"{type}.{member}" : $"({type})({member:D})";
    }

    private static string Escape(string text)
    {
        var escaped = new StringBuilder(text.Length);
        foreach (char letter in text)
        {
            _ = letter is '\\' or '"' or '\'' ? escaped.Append('\\').Append(letter)
                : char.IsControl(letter) ? escaped.Append(CultureInfo.InvariantCulture, $"\\u{(int)letter:x4}")
                : escaped.Append(letter);
        }

        return escaped.ToString();
    }

    private static string Time(TimeSpan time) => time.Ticks switch
    {
        0 => "TimeSpan.Zero",
        long ticks when ticks % TimeSpan.TicksPerSecond == 0 =>
            string.Create(CultureInfo.InvariantCulture, $"TimeSpan.FromSeconds({ticks / TimeSpan.TicksPerSecond})"),
        long ticks when ticks % TimeSpan.TicksPerMillisecond == 0 =>
            string.Create(CultureInfo.InvariantCulture, $"TimeSpan.FromMilliseconds({ticks / TimeSpan.TicksPerMillisecond})"),
        long ticks => string.Create(CultureInfo.InvariantCulture, $"new TimeSpan({ticks})"),
    };
}
