using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.Data.Sqlite;

namespace Bindings;

public static class Sales
{
    public static int Parse(string? text) => int.TryParse(text, out int count) ? count : 0;

    public static void Add(int count)
    {
        using var connection = new SqliteConnection("Data Source=sales.db");
        connection.Open();
        using var command = new SqliteCommand($"INSERT INTO sales (n) SELECT {count} WHERE {count} > 0", connection);
        command.ExecuteNonQuery();
    }
}

public sealed class Sale
{
    public int ItemCount { get; set; }
}

public sealed class Basket
{
    public List<Sale> Lines { get; set; } = [];
}

public sealed class Movie
{
    public int Id { get; set; }

    [StringLength(60, MinimumLength = 20)]
    public string Title { get; set; } = string.Empty;

    [Compare(nameof(Title))]
    public string Again { get; set; } = string.Empty;

    public DateTime Released { get; set; }

    public bool IsShown { get; set; }

    public int Unbound { get; set; }

    public Movie? Sequel { get; set; }
}

[JsonDerivedType(typeof(Cash), "cash"), JsonDerivedType(typeof(Card), "card")]
public abstract record Payment;

public sealed record Cash : Payment;

public sealed record Card(int Amount) : Payment;

public sealed record QueryCount(int Value)
{
    public static ValueTask<QueryCount?> BindAsync(HttpContext context) => new(new QueryCount(Sales.Parse(context.Request.Query["n"])));
}

public sealed record CookieCount(int Value)
{
    public static ValueTask<CookieCount?> BindAsync(HttpContext context) => new(new CookieCount(Sales.Parse(context.Request.Cookies["n"])));
}

public sealed class SaleBinder : IModelBinder
{
    public Task BindModelAsync(ModelBindingContext context)
    {
        string? text =
            context.FieldName == "hidden" ? context.HttpContext.Request.Cookies["n"] : context.ValueProvider.GetValue("n").FirstValue;
        context.Result = ModelBindingResult.Success(new Sale { ItemCount = Sales.Parse(text) });
        return Task.CompletedTask;
    }
}
