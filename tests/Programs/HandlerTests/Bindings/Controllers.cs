using Asp.Versioning;
using Microsoft.AspNetCore.JsonPatch;
using Microsoft.AspNetCore.Mvc;

namespace Bindings;

[ApiController, ApiVersion(1), ApiVersion(2), Route("sales")]
public sealed class SalesController : ControllerBase
{
    [HttpPost, MapToApiVersion(1)]
    public void Old(Sale sale) => Sales.Add(sale.ItemCount);

    [HttpPost]
    public void Current([FromQuery] DayOfWeek[] days) => Sales.Add(days.Length);

    [HttpPatch]
    public void Patch(JsonPatchDocument<Sale> patch)
    {
        var sale = new Sale();
        patch.ApplyTo(sale);
        Sales.Add(sale.ItemCount);
    }
}

public sealed class MoviesController : Controller
{
    public int? Edit(int? id) => id;

    [HttpPost]
    public void Edit(int id, [Bind("Id,Title,Again,Released,IsShown,Sequel")] Movie movie) =>
        Sales.Add(ModelState.IsValid && id == movie.Id && movie.IsShown ? movie.Released.Year : 0);

    [HttpPost]
    public void Sell([ModelBinder<SaleBinder>] Sale sale) => Sales.Add(sale.ItemCount);

    [HttpPost]
    public void Multiply(IFormCollection form) => Sales.Add(int.Parse(form["a"]!) * int.Parse(form["b"]!));

    [HttpPost("gap/binder")]
    public void Hide([ModelBinder<SaleBinder>] Sale hidden) => Sales.Add(hidden.ItemCount + 1);

    [HttpPost]
    public async Task LateAsync()
    {
        var sale = new Sale();
        await TryUpdateModelAsync(sale, "sale", one => one.ItemCount);
        Sales.Add(sale.ItemCount);
    }
}
