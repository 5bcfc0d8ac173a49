using System.Globalization;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Effects;

/// <summary>Describes a value: <c>= 7</c> if it is new, and <c>open → paid</c> if it is updated. A secret is only "set".</summary>
/// <param name="cell">The cell.</param>
/// <param name="others">What it is compared with. A long value is cut to the part that differs.</param>
/// <param name="secrecy">What its row says about secrets.</param>
internal sealed class CellText(Cell cell, IReadOnlyList<Cell> others, SecretScope secrecy)
{
    public const int LengthMax = 24;

    /// <summary>A shorter value is hidden only if its own column is named like a secret.</summary>
    public const int SecretLengthMin = 6;

    private const int ContextLength = 10;
    private const int CounterDigitsMax = 3;
    private const string Null = "null";

    private bool IsGenerated => cell.New is not null && cell.Compared == Masks.Apply(Mask.All, cell.New);

    /// <summary>Describes a cell of a new row, a call or an answer.</summary>
    public string Value()
    {
        if (cell.New is null)
        {
            return "cleared";
        }

        return IsSecret(cell.New) || IsGenerated ? "set" : $"= {cell.Column?.NewName ?? NewText(fallback: null)}";
    }

    /// <summary>Describes a cell of an existing row.</summary>
    public string Update()
    {
        // PostgreSQL prints its booleans as letters.
        if ((cell.Old, cell.New) is ("f", "t") or ("t", "f"))
        {
            return cell.New == "t" ? "false → true" : "true → false";
        }

        if (IsGenerated || cell.Deadline is not null)
        {
            return Value();
        }

        if (IsSecret(cell.New) || IsSecret(cell.Old))
        {
            return SecretUpdate();
        }

        string? old = Masks.Apply(cell.Mask, cell.Old);
        string before = old is null ? Null : cell.Column?.OldName ?? Excerpt(old, cell.Compared);
        string after = cell.New is null ? Null : cell.Column?.NewName ?? NewText(fallback: old);
        return $"{before} → {after}";
    }

    private static bool IsFlagOrCounter(string? value) =>
        bool.TryParse(value, out _) || (Values.NumberOf(value) is not null && value!.Length <= CounterDigitsMax);

    /// <summary>Shortens a value to the part in which it begins to differ from another.</summary>
    private static string Excerpt(string value, string? other)
    {
        value = Secrets.Hide(value);
        int start = value.AsSpan().CommonPrefixLength(Secrets.Hide(other ?? string.Empty)) - ContextLength;
        string text = value.Length <= LengthMax || start <= 0 ? MessageText.Line(value, LengthMax)
            : $"…{MessageText.Line(value[start..], LengthMax)}";
        return text is [] ? "''" : text;
    }

    private string NewText(string? fallback)
    {
        Cell? other = others.FirstOrDefault(one => one.Path == cell.Path && one.Compared != cell.Compared);
        return Excerpt(cell.Compared!, other?.Compared ?? fallback);
    }

    private bool IsSecret(string? value)
    {
        // A PIN beside a password is short, but secret.
        bool isCompanion = secrecy != SecretScope.None && SecretColumns.Hides(cell.Name, SecretScope.Columns);
        if (isCompanion || SecretColumns.IsSecret(cell.Name))
        {
            return true;
        }

        return value is { Length: >= SecretLengthMin } && (SecretColumns.Hides(cell.Name, secrecy) || SecretColumns.NamesSecret(value));
    }

    private string SecretUpdate()
    {
        // A difference such as "pin +5165" would reveal the new PIN to anyone who knows the old one.
        bool onlyMentionsSecret = SecretColumns.IsSecret(cell.Name) && !Secrets.IsNameOfSecret(cell.Name);
        if (!onlyMentionsSecret && !Values.IsFlag(cell.New))
        {
            return cell.New is null ? "cleared" : "set";
        }

        // Columns such as failed_logins and password_expired only mention a secret.
        if (IsFlagOrCounter(cell.Old) && IsFlagOrCounter(cell.New))
        {
            return $"{cell.Column?.OldName ?? cell.Old} → {cell.Column?.NewName ?? cell.New}";
        }

        // The difference between two secret numbers reveals one of them only if the other is zero.
        bool hasNumbers = Values.NumberOf(cell.Old) is not (null or 0) && Values.NumberOf(cell.New) is not (null or 0);
        if (hasNumbers && Values.GrowthOf(cell) is { } growth)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{(growth < 0 ? null : "+")}{growth}");
        }

        return cell.New is null ? "cleared" : "set";
    }
}
